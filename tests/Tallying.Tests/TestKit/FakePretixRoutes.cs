using Microsoft.AspNetCore.WebUtilities;
using static Actors.TestKit.FakePretixAnswer;

namespace Actors.TestKit;

/// <summary>Authenticates and answers the requests to <see cref="FakePretix"/>. Final slashes matter.</summary>
internal sealed class FakePretixRoutes(FakePretix pretix)
{
    private static readonly FakePretixAnswer s_forbidden = Detail(403, "The device may not do this.");
    private static readonly FakePretixAnswer s_noRoute = new(404, "<h1>Not found</h1>");

    private readonly Dictionary<(string? Authorization, string Key), FakePretixAnswer> _replays = [];
    private readonly FakePretixCheckins _checkins = new(pretix);

    public FakePretixAnswer Answer(FakePretixRequest request)
    {
        lock (pretix.Gate)
        {
            if (request is not { Method: "POST", IdempotencyKey: { } key })
            {
                return Route(request);
            }

            // The first answer is replayed for any route and body, even if it was a 401, 403 or 404.
            var answer = _replays.GetValueOrDefault((request.Authorization, key)) ?? Route(request);
            if (answer.Status != 500)
            {
                _replays[(request.Authorization, key)] = answer;
            }

            return answer;
        }
    }

    private FakePretixAnswer Route(FakePretixRequest request)
    {
        if (request.Url.AbsolutePath.Split('/') is not ["", "api", "v1", .. var path])
        {
            return s_noRoute;
        }

        if ((request.Method, path) is ("POST", ["device", "initialize"]))
        {
            return Initialize(request.Body);
        }

        var device = pretix.Devices.Find(known => request.Authorization == $"Device {known.ApiToken}");
        if (device is not { SoftwareBrand: not null, IsRevoked: false })
        {
            return Detail(401, "The token is unknown or revoked.");
        }

        return (request.Method, path) switch
        {
            ("GET", ["device", "info"]) => Reply(200, new { device = Describe(device) }),
            ("POST", ["device", "revoke"]) => Revoke(device),
            (_, ["organizers", FakePretix.Organizer, .. var rest]) => RouteOrganizer(request, device, rest),
            (_, ["organizers", ..]) => s_forbidden,
            _ => s_noRoute,
        };
    }

    private FakePretixAnswer RouteOrganizer(FakePretixRequest request, FakePretixDevice device, string[] path)
    {
        var events = device.HasEvents ? pretix.Events : [];
        return (request.Method, path) switch
        {
            ("GET", ["events", ""]) => Page(request, events, FakePretixJson.Of),
            ("POST", ["checkinrpc", "annul", ""]) when device.Profile != FakePretixDevice.FullProfile => s_forbidden,
            ("POST", ["checkinrpc", "annul", ""]) => _checkins.Annul(request.Body, device, events),
            (_, ["events", var slug, .. var rest]) when events.Find(known => known.Slug == slug) is { } found =>
                RouteEvent(request, device, found, rest),
            (_, ["events", _, ..]) => s_forbidden,
            _ => s_noRoute,
        };
    }

    private FakePretixAnswer RouteEvent(
        FakePretixRequest request,
        FakePretixDevice device,
        FakePretixEvent source,
        string[] path
    ) =>
        (request.Method, path) switch
        {
            ("GET", [""]) => Reply(200, FakePretixJson.Of(source)),
            ("GET", ["items", ""]) => Page(request, source.Products, FakePretixJson.Of),
            ("GET", ["questions", ""]) => Page(
                request,
                source.Products.FindAll(product => product.HasCheckinQuestion),
                product => new { ask_during_checkin = true, items = new[] { product.Id } }
            ),
            ("GET", ["checkinlists", ""]) => Page(request, source.Lists, list => FakePretixJson.Of(list, request)),
            ("GET", ["orders", ""]) when device.Profile != FakePretixDevice.KioskProfile => ListOrders(request, source),
            ("POST", ["checkinlists", var list, "positions", var position, "redeem", ""]) => _checkins.Redeem(
                request,
                device,
                source,
                list,
                position
            ),
            // Stricter than the full profile, so that Actors cannot come to depend on it.
            (_, [.., ""]) => s_forbidden,
            _ => s_noRoute,
        };

    private FakePretixAnswer Initialize(JsonObject body)
    {
        string[] required = ["token", "hardware_brand", "hardware_model", "software_brand", "software_version"];
        if (required.FirstOrDefault(name => string.IsNullOrEmpty((string?)body[name])) is { } missing)
        {
            return Invalid(missing);
        }

        var device = pretix.Devices.Find(known => known.SetupToken == (string?)body["token"]);
        if (device is not { SoftwareBrand: null, IsRevoked: false })
        {
            return Invalid("token");
        }

        device.SoftwareBrand = (string?)body["software_brand"];
        return Reply(200, Describe(device));
    }

    private static FakePretixAnswer Revoke(FakePretixDevice device)
    {
        device.IsRevoked = true;
        return Reply(200, Describe(device));
    }

    private static object Describe(FakePretixDevice device) =>
        new
        {
            organizer = FakePretix.Organizer,
            device_id = device.Id,
            unique_serial = $"SERIAL{device.Id}",
            api_token = device.ApiToken,
            name = "Doors",
            security_profile = device.Profile,
        };

    private FakePretixAnswer ListOrders(FakePretixRequest request, FakePretixEvent source)
    {
        if (!TryReadTime(request, "modified_since", out var modifiedSince))
        {
            return Invalid("modified_since");
        }

        if (!TryReadTime(request, "created_since", out var createdSince))
        {
            return Invalid("created_since");
        }

        var withTests = request.Query("testmode") != "false";
        var orders = source.Orders.Where(order =>
            order.LastModified >= modifiedSince && order.Created >= createdSince && (withTests || !order.TestMode)
        );
        var sorted = request.Query("ordering").ToString().Split(',')[0] switch
        {
            "-last_modified" => orders.OrderByDescending(order => order.LastModified),
            "last_modified" => orders.OrderBy(order => order.LastModified),
            _ => orders.OrderBy(order => order.Created),
        };
        var page = Page(request, [.. sorted], order => FakePretixJson.Of(order, request));
        return page with { Header = ("X-Page-Generated", $"{pretix.Now():yyyy-MM-ddTHH:mm:ss.ffffff}Z") };
    }

    private static bool TryReadTime(FakePretixRequest request, string name, out DateTimeOffset time)
    {
        time = DateTimeOffset.MinValue;
        return request.Query(name) is not [{ } text] || DateTimeOffset.TryParse(text, out time);
    }

    private FakePretixAnswer Page<T>(FakePretixRequest request, ImmutableList<T> rows, Func<T, object> toJson)
    {
        var number = request.Query("page") is [{ } text] ? int.Parse(text) : 1;
        var skipped = (number - 1) * pretix.PageSize;
        if (number < 1 || (number > 1 && skipped >= rows.Count))
        {
            return Detail(404, "There is no such page.");
        }

        var query = QueryHelpers.ParseQuery(request.Url.Query);
        query["page"] = $"{number + 1}";
        var link = QueryHelpers.AddQueryString((pretix.LinkBase ?? pretix.Url) + request.Url.AbsolutePath, query);
        var next = skipped + pretix.PageSize < rows.Count ? link : null;
        var results = rows.Skip(skipped).Take(pretix.PageSize).Select(toJson);
        return Reply(
            200,
            new
            {
                count = rows.Count,
                next,
                results,
            }
        );
    }
}
