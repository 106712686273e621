using static Actors.TestKit.FakePretixAnswer;

namespace Actors.TestKit;

/// <summary>Stores and annuls the scans that devices send to <see cref="FakePretix"/>.</summary>
internal sealed class FakePretixCheckins(FakePretix pretix)
{
    private const int MaxNonceLength = 190;
    private static readonly TimeSpan s_annulmentPeriod = TimeSpan.FromMinutes(15);

    public FakePretixAnswer Redeem(
        FakePretixRequest request,
        FakePretixDevice device,
        FakePretixEvent source,
        string listId,
        string position
    )
    {
        if (source.Lists.Find(known => $"{known.Id}" == listId) is not { } list)
        {
            return Detail(404, "There is no such list.");
        }

        var body = request.Body;
        var type = (string?)body["type"] ?? "entry";
        if (type is not ("entry" or "exit") || (body.TryGetPropertyValue("datetime", out var time) && time is null))
        {
            return Reply(400, new[] { "The type or the time is not valid." });
        }

        var nonce = (string?)body["nonce"];
        if (nonce?.Length > MaxNonceLength)
        {
            return new(500, "<h1>Error</h1>");
        }

        var acceptsIds =
            request.Query("untrusted_input") != "true"
            && !device.SoftwareBrand!.Contains("pretixscan", StringComparison.OrdinalIgnoreCase);
        var matches = source
            .Orders.SelectMany(order => order.Tickets)
            .Where(ticket =>
                !ticket.IsCanceled && (ticket.Secret == position || (acceptsIds && $"{ticket.Id}" == position))
            )
            .ToList();
        var scan = new FakePretixCheckin(pretix.NextId(), list.Id, type, ReadTime(body), device.Id, nonce);
        return matches switch
        {
            [] => Reply(
                404,
                new
                {
                    detail = "Not found.",
                    status = "error",
                    reason = "invalid",
                }
            ),
            [var ticket] => Store(source, list, ticket, scan, isForced: (bool?)body["force"] == true),
            _ => Refuse("ambiguous"),
        };
    }

    public FakePretixAnswer Annul(JsonObject body, FakePretixDevice device, ImmutableList<FakePretixEvent> events)
    {
        var listId = body["lists"] is JsonArray and [var only] ? (long?)only : null;
        if (events.Find(known => known.Lists.Exists(list => list.Id == listId)) is not { } source)
        {
            return Invalid("lists");
        }

        var matches = (
            from ticket in source.Orders.SelectMany(order => order.Tickets)
            from scan in ticket.Log
            where scan.ListId == listId && scan.DeviceId == device.Id && scan.Nonce == (string?)body["nonce"]
            select (Ticket: ticket, Scan: scan)
        ).ToList();
        if (matches.Count == 0)
        {
            return Detail(404, "No scan has this nonce.");
        }

        if (matches is not [{ Scan.IsSuccessful: true } match])
        {
            return Reply(
                400,
                new[] { matches.Count > 1 ? "Multiple scans have this nonce." : "The scan is unsuccessful." }
            );
        }

        if (ReadTime(body) - match.Scan.Time > s_annulmentPeriod)
        {
            return Invalid("non_field_errors");
        }

        source.Annul(match.Ticket, match.Scan);
        return Reply(200, new { status = "ok" });
    }

    private static FakePretixAnswer Store(
        FakePretixEvent source,
        FakePretixList list,
        FakePretixTicket ticket,
        FakePretixCheckin scan,
        bool isForced
    )
    {
        var earlier = ticket.Checkins.Where(other => other.ListId == list.Id).Reverse().ToList();
        var accepted = Reply(
            201,
            new { status = "ok", position = new { id = ticket.Id, checkins = earlier.Select(FakePretixJson.Of) } }
        );
        // The newest scan's nonce matches for any device and type. An annulled scan's nonce is free again.
        var isRepeat =
            scan.Nonce is not null
            && earlier.Exists(other =>
                other.Nonce == scan.Nonce
                && (other == earlier[0] || (other.Type == scan.Type && other.DeviceId == scan.DeviceId))
            );
        if (isRepeat)
        {
            return accepted;
        }

        var reason = isForced ? null : FindRefusal(list, ticket, scan, earlier.FirstOrDefault());
        source.Change(ticket, changed => changed.Log = changed.Log.Add(scan with { IsSuccessful = reason is null }));
        return reason is null ? accepted : Refuse(reason);
    }

    private static string? FindRefusal(
        FakePretixList list,
        FakePretixTicket ticket,
        FakePretixCheckin scan,
        FakePretixCheckin? last
    ) =>
        ticket switch
        {
            { Order.Status: FakePretixOrder.Canceled or FakePretixOrder.Expired } => "canceled",
            { IsBlocked: true } => "blocked",
            { Order: { Status: FakePretixOrder.Pending, RequireApproval: true } } => "unapproved",
            { Order: { Status: FakePretixOrder.Pending, ValidIfPending: false } } => "unpaid",
            _ when list.Products?.Contains(ticket.Product) == false => "product",
            _ when list.Date is not null && list.Date != ticket.Date => "product",
            _ when scan.Type == "exit" => null,
            _ when scan.Time < ticket.ValidFrom || scan.Time > ticket.ValidUntil => "invalid_time",
            _ when last is null || list.AllowMultipleEntries => null,
            _ when last.Type == "exit" && list.AllowEntryAfterExit => null,
            _ => "already_redeemed",
        };

    private static FakePretixAnswer Refuse(string reason) => Reply(400, new { status = "error", reason });

    private DateTimeOffset ReadTime(JsonObject body) =>
        FakePretix.ToMicroseconds((DateTimeOffset?)body["datetime"] ?? pretix.Now());
}
