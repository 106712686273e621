using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Xml.Linq;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace Actors.TestKit;

/// <summary>
/// A fake BigBlueButton server over real HTTP. It verifies request checksums (SHA-1, SHA-256, SHA-384 or SHA-512),
/// returns the documented XML and can simulate faults. It rejects a request to create an existing conference with
/// different passwords.
/// </summary>
public sealed class BbbDouble : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, BbbConference> _conferences = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _callCounts = new(StringComparer.Ordinal);
    private readonly int _port = LoopbackPorts.Allocate();
    private WebApplication? _app;
    private string _prefix = "";
    private long _lastCreateTime;

    /// <summary>The base URL, as an operator would configure it.</summary>
    public Uri Address => new($"http://127.0.0.1:{_port}{_prefix}/");

    /// <summary>The shared secret. The default is the example from BigBlueButton's documentation.</summary>
    public string Secret { get; set; } = "639259d4-9dd8-4b25-bf01-95f9567eaf4b";

    /// <summary>The fault to simulate.</summary>
    public BbbFault Fault { get; set; }

    /// <summary>
    /// Whether <c>getMeetings</c> returns an empty list without verifying the checksum, as Scalelite does with
    /// <c>GET_MEETINGS_API_DISABLED</c>.
    /// </summary>
    public bool HidesConferences { get; set; }

    /// <summary>Returns the message key with which to refuse a call for a meeting ID, or null to handle it.</summary>
    public Func<string, string, string?> Refuse { get; set; } = (_, _) => null;

    /// <summary>The current conferences by ID.</summary>
    public IReadOnlyDictionary<string, BbbConference> Conferences => _conferences;

    /// <summary>The recordings of the conferences that have ended. They survive a restart.</summary>
    public BbbDoubleRecordings Recordings { get; } = new();

    /// <summary>
    /// Returns how many times the server has received a BigBlueButton API call, such as <c>create</c>.
    /// </summary>
    public int GetCallCount(string call) => _callCounts.GetValueOrDefault(call);

    /// <summary>Creates and starts a server.</summary>
    /// <param name="prefix">The path before <c>/api</c>, which a proxy or a hosting provider can change.</param>
    public static async Task<BbbDouble> StartAsync(string prefix = "/bigbluebutton")
    {
        var server = new BbbDouble { _prefix = prefix };
        await server.StartAgainAsync();
        return server;
    }

    /// <summary>Starts the server on the same port, with no conferences.</summary>
    public async Task StartAgainAsync()
    {
        _conferences.Clear();
        _app = LoopbackServer.Create(_port);
        _app.Map(_prefix + "/api/{call}", HandleCallAsync);
        _app.Map(_prefix + "/api", HandleVersionAsync);
        await _app.StartAsync();
    }

    /// <summary>Stops the server abruptly, as in a crash.</summary>
    public async Task KillAsync()
    {
        if (_app is { } app)
        {
            _app = null;
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }
    }

    /// <summary>Ends a conference and calls its <c>meetingEndedURL</c>, as BigBlueButton does.</summary>
    public async Task EndAsync(string id)
    {
        if (
            RemoveConference(id) is { } conference
            && conference.Parameters.TryGetValue("meetingEndedURL", out var callback)
        )
        {
            using var http = new HttpClient();
            using var response = await http.GetAsync(
                new Uri(QueryHelpers.AddQueryString(callback, "recordingmarks", "false"))
            );
        }
    }

    /// <summary>Drops all conferences without a callback or a recording, as a crash does.</summary>
    public void LoseConferences() => _conferences.Clear();

    /// <summary>Removes empty conferences without a callback, as BigBlueButton does after a few minutes.</summary>
    public void RemoveEmptyConferences()
    {
        foreach (var conference in _conferences.Values.Where(conference => !conference.IsRunning))
        {
            RemoveConference(conference.Id);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await KillAsync();

    /// <summary>How far the server's clock is ahead of real time.</summary>
    public TimeSpan ClockSkew { get; set; }

    /// <summary>The clock that dates conferences and their recordings.</summary>
    public TimeProvider Clock { get; set; } = TimeProvider.System;

    /// <summary>The only checksum length to accept, in hex digits, or 0 to accept every algorithm.</summary>
    public int RequiredChecksumLength { get; set; }

    private async Task HandleVersionAsync(HttpContext http)
    {
        if (!await TrySimulateFaultAsync(http))
        {
            http.Response.Headers.Date = (TimeProvider.System.GetUtcNow() + ClockSkew).ToString(
                "R",
                CultureInfo.InvariantCulture
            );
            http.Response.ContentType = "text/xml;charset=utf-8";
            await http.Response.WriteAsync(
                CreateSuccessXml(
                        new XElement("version", "2.0"),
                        new XElement("apiVersion", "2.0"),
                        new XElement("bbbVersion", "3.0.4")
                    )
                    .ToString()
            );
        }
    }

    private async Task HandleCallAsync(HttpContext http, string call)
    {
        _callCounts.AddOrUpdate(call, 1, static (_, count) => count + 1);
        if (await TrySimulateFaultAsync(http))
        {
            return;
        }

        var raw = http.Request.QueryString.Value?.TrimStart('?') ?? "";
        var person = "";
        var response =
            HasValidChecksum(call, raw) || (HidesConferences && call is "getMeetings")
                ? call switch
                {
                    _ when Refuse(call, http.Request.Query["meetingID"].ToString()) is { } key => CreateErrorXml(
                        key,
                        $"Refused with {key}."
                    ),
                    "create" or "join" when BbbDoubleConstraints.FindViolation(http.Request.Query) is { } parameter =>
                        CreateErrorXml("validationError", $"Invalid {parameter}"),
                    "create" => HandleCreate(http.Request),
                    "join" => HandleJoin(http.Request.Query, out person),
                    "end" => HandleEnd(http.Request.Query),
                    "getMeetings" => HandleGetMeetings(),
                    "getMeetingInfo" => HandleGetMeetingInfo(http.Request.Query),
                    "getRecordings" => HandleGetRecordings(http.Request.Query),
                    "deleteRecordings" => HandleDeleteRecordings(http.Request.Query),
                    "isMeetingRunning" => CreateSuccessXml(
                        new XElement(
                            "running",
                            _conferences.TryGetValue(http.Request.Query["meetingID"].ToString(), out var known)
                            && known.IsRunning
                                ? "true"
                                : "false"
                        )
                    ),
                    _ => CreateErrorXml("unsupportedRequest", "This request is not supported."),
                }
                : CreateErrorXml("checksumError", "You did not pass the checksum security check");
        if (call is "join" && response is not null)
        {
            RedirectRefusedJoin(http, response);
            return;
        }

        if (response is not null)
        {
            http.Response.ContentType = "text/xml;charset=utf-8";
            await http.Response.WriteAsync(response.ToString());
            return;
        }

        http.Response.ContentType = "text/html; charset=utf-8";
#pragma warning disable RS0030 // This page imitates another product.
        await http.Response.WriteAsync(
            "<!doctype html><title>BigBlueButton</title>"
                + $"<h1 id=\"person\">{WebUtility.HtmlEncode(person)}</h1><p id=\"server\">{_port}</p>"
        );
#pragma warning restore RS0030
    }

    /// <summary>
    /// Sends the browser to <c>errorRedirectUrl</c>, else to the join's <c>logoutURL</c>, else to the server's start
    /// page, as BigBlueButton 3.0 does. With a wrong checksum, neither parameter is trusted.
    /// </summary>
    private static void RedirectRefusedJoin(HttpContext http, XElement error)
    {
        var key = (string?)error.Element("messageKey");
        var requested = (string?)http.Request.Query["errorRedirectUrl"] ?? http.Request.Query["logoutURL"];
        var target = key is "checksumError" ? null : requested;
        var errors = JsonSerializer.Serialize(new[] { new { message = (string?)error.Element("message"), key } });
        http.Response.Redirect(QueryHelpers.AddQueryString(target ?? "/", "errors", errors));
    }

    private async Task<bool> TrySimulateFaultAsync(HttpContext http)
    {
        switch (Fault)
        {
            case BbbFault.None:
                return false;
            case BbbFault.NoResponse:
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted)
                    .ContinueWith(
                        static _ => { },
                        CancellationToken.None,
                        TaskContinuationOptions.None,
                        TaskScheduler.Default
                    );
                return true;
            case BbbFault.HtmlErrorPage:
                http.Response.StatusCode = (int)HttpStatusCode.OK;
                await http.Response.WriteAsync(
                    "<!doctype html><html><body><h1>502 Bad Gateway</h1><hr>nginx</body></html>"
                );
                return true;
            case BbbFault.RandomBytes:
                await http.Response.BodyWriter.WriteAsync(RandomNumberGenerator.GetBytes(2_000));
                return true;
            case BbbFault.Status500:
                http.Response.StatusCode = (int)HttpStatusCode.InternalServerError;
                return true;
            case BbbFault.Status414:
                http.Response.StatusCode = (int)HttpStatusCode.RequestUriTooLong;
                return true;
            case BbbFault.RedirectToHttps:
                http.Response.Redirect($"https://{http.Request.Host}{http.Request.Path}{http.Request.QueryString}");
                return true;
            case BbbFault.RedirectToMaintenancePage:
                http.Response.Redirect("/maintenance");
                return true;
            case BbbFault.AbortConnection:
                http.Abort();
                return true;
            case BbbFault.EndlessResponse:
                await http.Response.WriteAsync("<response><returncode>SUCCESS</returncode><meetings>");
                var chunk = Encoding.ASCII.GetBytes(new StringBuilder().Insert(0, "<x>", 100_000).ToString());
                while (!http.RequestAborted.IsCancellationRequested)
                {
                    await http.Response.Body.WriteAsync(chunk);
                }

                return true;
            default:
                return true;
        }
    }

    /// <summary>Verifies the checksum against the raw query, because re-encoding could change its bytes.</summary>
    private bool HasValidChecksum(string call, string raw)
    {
        var parts = raw.Split('&');
        var given = parts
            .FirstOrDefault(part => part.StartsWith("checksum=", StringComparison.Ordinal))
            ?["checksum=".Length..]
            ?? "";
        var text = Encoding.UTF8.GetBytes(
            call
                + string.Join('&', parts.Where(part => !part.StartsWith("checksum=", StringComparison.Ordinal)))
                + Secret
        );
#pragma warning disable CA5350 // The protocol allows SHA-1.
        var expected = given.Length switch
        {
            40 => SHA1.HashData(text),
            64 => SHA256.HashData(text),
            96 => SHA384.HashData(text),
            128 => SHA512.HashData(text),
            _ => [],
        };
#pragma warning restore CA5350
        return (RequiredChecksumLength == 0 || given.Length == RequiredChecksumLength)
            && expected.Length > 0
            && CryptographicOperations.FixedTimeEquals(
                Encoding.ASCII.GetBytes(Convert.ToHexStringLower(expected)),
                Encoding.ASCII.GetBytes(given)
            );
    }

    private XElement HandleCreate(HttpRequest request)
    {
        var parameters = request.Query.ToDictionary(
            pair => pair.Key,
            pair => pair.Value[^1] ?? "",
            StringComparer.Ordinal
        );
        if (!parameters.TryGetValue("meetingID", out var id) || id.Length == 0)
        {
            return CreateErrorXml("missingParamMeetingID", "You must specify a meeting ID for the meeting.");
        }

        if (!parameters.TryGetValue("name", out var name) || name.Trim().Length is < 2 or > 64)
        {
            return CreateErrorXml("validationError", "Meeting name must be between 2 and 64 characters");
        }

        var created = new BbbConference(
            id,
            name,
            parameters.GetValueOrDefault("attendeePW", RandomNumberGenerator.GetHexString(8)),
            parameters.GetValueOrDefault("moderatorPW", RandomNumberGenerator.GetHexString(8)),
            NextCreateTime(),
            parameters
        );
        var existing = _conferences.GetOrAdd(id, created);
        if (existing == created)
        {
            return BuildCreateResponseXml(existing);
        }

        var passwordsMatch =
            parameters.GetValueOrDefault("attendeePW") == existing.AttendeePassword
            && parameters.GetValueOrDefault("moderatorPW") == existing.ModeratorPassword;
        if (!passwordsMatch)
        {
            return CreateErrorXml(
                "idNotUnique",
                "A meeting already exists with that meeting ID.  Please use a different meeting ID."
            );
        }

        return BuildCreateResponseXml(
            existing,
            new XElement("messageKey", "duplicateWarning"),
            new XElement("message", "This conference was already in existence and may currently be in progress.")
        );
    }

    /// <summary>
    /// Adds a participant to a conference. Returns null on success, and otherwise the error response.
    /// </summary>
    private XElement? HandleJoin(IQueryCollection query, out string person)
    {
        person = query["fullName"].ToString();
        if (!_conferences.TryGetValue(query["meetingID"].ToString(), out var conference))
        {
            return CreateErrorXml(
                "invalidMeetingIdentifier",
                "The meeting ID that you supplied did not match any existing meetings"
            );
        }

        if (string.IsNullOrWhiteSpace(person))
        {
            return CreateErrorXml(
                "missingParamFullName",
                "You must specify a name for the attendee who will be joining the meeting."
            );
        }

        if (
            query.TryGetValue("createTime", out var time)
            && time.ToString() != conference.CreateTime.ToString(CultureInfo.InvariantCulture)
        )
        {
            return CreateErrorXml(
                "mismatchCreateTimeParam",
                "The createTime parameter submitted mismatches with the current meeting."
            );
        }

        var role = GetRole(query, conference);
        if (role.Length == 0)
        {
            return CreateErrorXml(
                "invalidPassword",
                "You either did not supply a password or the password supplied is neither the attendee or "
                    + "moderator password for this conference."
            );
        }

        var userId = query["userID"].ToString();
        conference.UserIds.TryAdd(person, userId.Length > 0 ? userId : $"w_{RandomNumberGenerator.GetHexString(12)}");
        conference.Participants.Enqueue((person, role));
        return null;
    }

    /// <summary>
    /// Returns the role from the <c>role</c> parameter, or else the role that the password grants. Returns an empty
    /// string if neither gives a role.
    /// </summary>
    private static string GetRole(IQueryCollection query, BbbConference conference)
    {
        var role = query["role"].ToString();
        if (role.Length > 0)
        {
            return role;
        }

        var password = query["password"].ToString();
        if (password == conference.ModeratorPassword)
        {
            return "MODERATOR";
        }

        return password == conference.AttendeePassword ? "VIEWER" : "";
    }

    private XElement HandleEnd(IQueryCollection query)
    {
        if (!_conferences.TryGetValue(query["meetingID"].ToString(), out var conference))
        {
            return CreateErrorXml("notFound", "We could not find a meeting with that meeting ID");
        }

        return query["password"] == conference.ModeratorPassword && RemoveConference(conference.Id) is not null
            ? CreateSuccessXml(new XElement("messageKey", "sentEndMeetingRequest"))
            : CreateErrorXml("invalidPassword", "You must supply the moderator password for this call.");
    }

    private BbbConference? RemoveConference(string id)
    {
        if (!_conferences.TryRemove(id, out var conference))
        {
            return null;
        }

        Recordings.Add(conference);
        return conference;
    }

    private XElement HandleGetRecordings(IQueryCollection query) =>
        CreateSuccessXml([
            .. Recordings.ToXml(query["meetingID"].ToString(), query["recordID"].ToString(), query["state"].ToString()),
        ]);

    private XElement HandleDeleteRecordings(IQueryCollection query) =>
        Recordings.TryDelete(query["recordID"].ToString())
            ? CreateSuccessXml(new XElement("deleted", "true"))
            : CreateErrorXml("notFound", "We could not find recordings");

    private XElement HandleGetMeetings() =>
        _conferences.IsEmpty || HidesConferences
            ? CreateSuccessXml(
                new XElement("meetings"),
                new XElement("messageKey", "noMeetings"),
                new XElement("message", "no meetings were found on this server")
            )
            : CreateSuccessXml(
                new XElement(
                    "meetings",
                    _conferences.Values.Select(conference => ToMeetingXml(conference, conference.Leavers))
                )
            );

    private XElement HandleGetMeetingInfo(IQueryCollection query) =>
        _conferences.TryGetValue(query["meetingID"].ToString(), out var conference)
            ? CreateSuccessXml(ToMeetingXml(conference, listedLeavers: []).Elements())
            : CreateErrorXml("notFound", "We could not find a meeting with that meeting ID");

    private static XElement ToMeetingXml(
        BbbConference conference,
        IEnumerable<(string Name, string Role)> listedLeavers
    ) =>
        new(
            "meeting",
            new XElement("meetingName", conference.Name),
            new XElement("meetingID", conference.Id),
            new XElement("internalMeetingID", conference.InternalId),
            new XElement("createTime", conference.CreateTime),
            new XElement("createDate", "Tue Jul 10 16:36:25 UTC 2018"),
            new XElement("voiceBridge", "70066"),
            new XElement("dialNumber", "613-555-1234"),
            new XElement("attendeePW", conference.AttendeePassword),
            new XElement("moderatorPW", conference.ModeratorPassword),
            new XElement("running", conference.IsRunning ? "true" : "false"),
            new XElement("duration", "0"),
            new XElement("hasUserJoined", conference.IsRunning ? "true" : "false"),
            new XElement("recording", "false"),
            new XElement("hasBeenForciblyEnded", "false"),
            new XElement("startTime", conference.CreateTime),
            new XElement("endTime", "0"),
            new XElement("participantCount", conference.Participants.Count),
            new XElement("listenerCount", "0"),
            new XElement("voiceParticipantCount", "0"),
            new XElement("videoCount", "0"),
            new XElement("maxUsers", "20"),
            new XElement(
                "moderatorCount",
                conference.ModeratorCount + conference.Leavers.Count(person => person.Role is "MODERATOR")
            ),
            new XElement(
                "attendees",
                conference
                    .Participants.Concat(listedLeavers)
                    .Select(person => new XElement(
                        "attendee",
                        new XElement("userID", conference.UserIds.GetValueOrDefault(person.Name)),
                        new XElement("fullName", person.Name),
                        new XElement("role", person.Role)
                    ))
            ),
            new XElement("metadata"),
            new XElement("isBreakout", "false")
        );

    private static XElement BuildCreateResponseXml(BbbConference conference, params XElement[] more) =>
        CreateSuccessXml([
            new XElement("meetingID", conference.Id),
            new XElement("internalMeetingID", conference.InternalId),
            new XElement("parentMeetingID", "bbb-none"),
            new XElement("attendeePW", conference.AttendeePassword),
            new XElement("moderatorPW", conference.ModeratorPassword),
            new XElement("createTime", conference.CreateTime),
            new XElement("voiceBridge", "70757"),
            new XElement("dialNumber", "613-555-1234"),
            new XElement("createDate", "Mon Jul 09 17:03:29 UTC 2018"),
            new XElement("hasUserJoined", conference.IsRunning ? "true" : "false"),
            new XElement("duration", "0"),
            new XElement("hasBeenForciblyEnded", "false"),
            .. more,
        ]);

    private static XElement CreateSuccessXml(params object[] elements) =>
        new("response", new XElement("returncode", "SUCCESS"), elements);

    private static XElement CreateErrorXml(string key, string message) =>
        new(
            "response",
            new XElement("returncode", "FAILED"),
            new XElement("messageKey", key),
            new XElement("message", message)
        );

    private long NextCreateTime()
    {
        var now = Clock.GetUtcNow().ToUnixTimeMilliseconds();
        while (true)
        {
            var last = Volatile.Read(ref _lastCreateTime);
            var next = Math.Max(now, last + 1);
            if (Interlocked.CompareExchange(ref _lastCreateTime, next, last) == last)
            {
                return next;
            }
        }
    }
}
