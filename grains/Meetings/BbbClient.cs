using System.Collections.Concurrent;
using System.Net;
using System.Xml;
using System.Xml.Linq;

namespace Actors.Meetings;

/// <summary>The BigBlueButton API. Each method takes the name of a BigBlueButton server.</summary>
internal interface IBbbApi
{
    /// <summary>Creates a conference, or returns the existing one. A rejection is returned, not thrown.</summary>
    /// <exception cref="IOException">The server is unreachable, or its response is invalid.</exception>
    Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    );

    /// <summary>Returns all conferences on the BigBlueButton server.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken);

    /// <summary>Ends a conference. Succeeds if the conference does not exist.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken);

    /// <summary>Returns the signed URL to which a participant's browser is redirected.</summary>
    Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters);
}

/// <summary>The result of a <c>create</c> call: either an error or the returned values.</summary>
internal sealed record BbbCreateResult(BbbProblem? Problem, ImmutableArray<MeetingParameter> Values);

/// <summary>A conference in a <c>getMeetings</c> response.</summary>
internal sealed record BbbMeeting(string Id, bool Running, int Participants, int Moderators)
{
    public ImmutableArray<MeetingAttendee> Attendees { get; init; } = [];
}

/// <summary>Implements the BigBlueButton API with signed HTTP requests.</summary>
internal sealed class BbbClient(BbbHttp http, BbbServers servers) : IBbbApi
{
    /// <summary>The secret that each server last accepted. During a secret rotation, it is tried first.</summary>
    private readonly ConcurrentDictionary<string, string> _acceptedSecrets = new(StringComparer.Ordinal);

    public async Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        var response = await CallAsync(server, "create", parameters, cancellationToken);
        return response.IsSuccess
            ? new(Problem: null, response.Values)
            : new(new BbbProblem(response.MessageKey, response.Message), []);
    }

    public async Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        var response = await CallAsync(server, "getMeetings", [], cancellationToken);
        if (!response.IsSuccess)
        {
            throw new IOException(
                $"The BigBlueButton server rejected getMeetings: {response.MessageKey}. {response.Message}"
            );
        }

        return response.Meetings;
    }

    public async Task EndAsync(
        string server,
        string meeting,
        string moderatorPassword,
        CancellationToken cancellationToken
    )
    {
        var response = await CallAsync(
            server,
            "end",
            [new("meetingID", meeting), new("password", moderatorPassword)],
            cancellationToken
        );
        if (response is { IsSuccess: false, MessageKey: not ("notFound" or "invalidMeetingIdentifier") })
        {
            throw new IOException($"The BigBlueButton server refused to end the conference: {response.MessageKey}.");
        }
    }

    public Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters) =>
        BuildUrl(GetServer(server), "join", BbbQuery.Encode(parameters), GetSecrets(server)[0]);

    private static Uri BuildUrl(BbbServerOptions server, string call, string query, string secret) =>
        new(
            BbbQuery.BuildUrl(server.Url!, call, query, BbbQuery.ComputeChecksum(server.Algorithm, call, query, secret))
        );

    private BbbServerOptions GetServer(string name) =>
        servers.Cached.All.TryGetValue(name, out var server)
            ? server
            : throw new IOException($"The BigBlueButton server {name} is not configured.");

    /// <summary>Returns a server's current and previous secrets, with the last accepted one first.</summary>
    private string[] GetSecrets(string name)
    {
        var server = GetServer(name);
        string[] secrets = server.PreviousSecret is { } previous ? [server.Secret!, previous] : [server.Secret!];
        if (!_acceptedSecrets.TryGetValue(name, out var accepted))
        {
            return secrets;
        }

        return [.. secrets.OrderBy(secret => secret != accepted)];
    }

    /// <summary>Calls the API, and retries with the other secret after a checksum error.</summary>
    private async Task<BbbResponse> CallAsync(
        string name,
        string call,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        var server = GetServer(name);
        var query = BbbQuery.Encode(parameters);
        BbbResponse? response = null;
        foreach (var secret in GetSecrets(name))
        {
            (response, _) = await http.GetAsync(BuildUrl(server, call, query, secret), cancellationToken);
            if (response.IsSuccess || response.MessageKey != BbbResponse.ChecksumError)
            {
                _acceptedSecrets[name] = secret;
                break;
            }
        }

        return response!;
    }
}

/// <summary>Builds and signs request URLs (BigBlueButton API, "API Security Model").</summary>
internal static class BbbQuery
{
    /// <summary>Encodes parameters as the query string that is both signed and sent.</summary>
    public static string Encode(ImmutableArray<MeetingParameter> parameters) =>
        string.Join(
            '&',
            parameters.Select(parameter =>
                $"{Uri.EscapeDataString(parameter.Name)}={Uri.EscapeDataString(parameter.Value)}"
            )
        );

    /// <summary>Computes the checksum of a call as lowercase hexadecimal.</summary>
    /// <param name="query">The query exactly as it is sent, without the checksum.</param>
    public static string ComputeChecksum(BbbAlgorithm algorithm, string call, string query, string secret)
    {
        var text = Encoding.UTF8.GetBytes(call + query + secret);
#pragma warning disable CA5350 // Old BigBlueButton servers support only SHA-1 checksums.
        return Convert.ToHexStringLower(
            algorithm switch
            {
                BbbAlgorithm.Sha1 => SHA1.HashData(text),
                BbbAlgorithm.Sha384 => SHA384.HashData(text),
                BbbAlgorithm.Sha512 => SHA512.HashData(text),
                _ => SHA256.HashData(text),
            }
        );
#pragma warning restore CA5350
    }

    public static string BuildUrl(Uri server, string call, string query, string checksum)
    {
        var signed = query.Length == 0 ? $"checksum={checksum}" : $"{query}&checksum={checksum}";
        return $"{server.GetLeftPart(UriPartial.Path).TrimEnd('/')}/api/{call}?{signed}";
    }
}

/// <summary>Sends HTTP requests to BigBlueButton servers and treats their responses as untrusted.</summary>
/// <remarks>A signed URL is as sensitive as a password, so error messages never include the query string.</remarks>
internal sealed class BbbHttp(IOptions<MeetingOptions> options, TimeProvider time) : IDisposable
{
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.All,
            MaxConnectionsPerServer = 16,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        }
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = 16 << 20,
    };

    public void Dispose() => _http.Dispose();

    /// <summary>Sends a GET request and returns the parsed response and its <c>Date</c> header.</summary>
    /// <exception cref="IOException">The request failed or timed out, or the response is invalid.</exception>
    internal async Task<(BbbResponse Answer, DateTimeOffset? Date)> GetAsync(
        Uri address,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(options.Value.Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var response = await _http.GetAsync(address, linked.Token);
            var result = (int)response.StatusCode switch
            {
                >= 300 and < 400 when Uri.TryCreate(address, response.Headers.Location, out var target) =>
                    HandleRedirect(response.StatusCode, address, target),
                413 or 414 or 431 => BbbResponse.Failed(
                    "requestTooLong",
                    "The request is too long for the BigBlueButton server. Shorten long parameters such as welcome."
                ),
                >= 500 and var status => throw new IOException($"The BigBlueButton server returned HTTP {status}."),
                _ => BbbResponse.Read(await response.Content.ReadAsStreamAsync(linked.Token)),
            };
            return (result, response.Headers.Date);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException("The request to the BigBlueButton server timed out.", exception);
        }
        catch (HttpRequestException exception)
        {
            var isTooLarge = exception.HttpRequestError is HttpRequestError.ConfigurationLimitExceeded;
            throw new IOException(
                isTooLarge
                    ? "The BigBlueButton server's response is too large."
                    : $"The BigBlueButton server cannot be reached ({exception.HttpRequestError}).",
                exception
            );
        }
    }

    /// <summary>
    /// Reports a permanent redirect or a change of scheme as a configuration error. Throws for any other redirect, such
    /// as one to a maintenance page, because it may be transient.
    /// </summary>
    private static BbbResponse HandleRedirect(HttpStatusCode status, Uri address, Uri target)
    {
        var location = $"{target.Scheme}://{target.Authority}{target.AbsolutePath}";
        var message = $"The BigBlueButton server redirects to {location}, and redirects are not followed.";
        var isPermanent = status is HttpStatusCode.MovedPermanently or HttpStatusCode.PermanentRedirect;
        if (isPermanent || target.Scheme != address.Scheme)
        {
            return BbbResponse.Failed(BbbResponse.Redirected, message);
        }

        throw new IOException(message);
    }
}

/// <summary>A BigBlueButton response, parsed from untrusted XML with limits on its size and depth.</summary>
/// <param name="MessageKey">The machine-readable error code, or an empty string.</param>
/// <param name="Message">The human-readable message, or an empty string.</param>
/// <param name="Values">The text of each top-level element except <c>returncode</c> and <c>meetings</c>.</param>
internal sealed record BbbResponse(
    bool IsSuccess,
    string MessageKey,
    string Message,
    ImmutableArray<MeetingParameter> Values,
    ImmutableArray<BbbMeeting> Meetings
)
{
    public const string ChecksumError = "checksumError";
    public const string Redirected = "redirected";

    private const int MaxValues = 200;
    private const int MaxDepth = 32;
    private const int MaxAttendees = 1_000;
    private const int MaxTextLength = 8_192;
    private const string InvalidResponseMessage = "The response is not a valid BigBlueButton response.";

    private static readonly XmlReaderSettings s_settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        MaxCharactersInDocument = 32 << 20,
    };

    public static BbbResponse Failed(string key, string message) => new(IsSuccess: false, key, message, [], []);

    /// <summary>Parses a response from a seekable stream.</summary>
    /// <exception cref="IOException">The body is not a valid BigBlueButton response.</exception>
    public static BbbResponse Read(Stream body)
    {
        XElement root;
        try
        {
            CheckDepth(body);
            using var xml = XmlReader.Create(body, s_settings);
            root = XElement.Load(xml);
        }
        catch (Exception exception) when (exception is XmlException or InvalidOperationException)
        {
            throw new IOException(InvalidResponseMessage, exception);
        }

        var values = root.Elements()
            .Where(element => element.Name != "meetings")
            .Take(MaxValues)
            .Select(element => new MeetingParameter(element.Name.LocalName, GetText(element)))
            .ToImmutableArray();
        var returnCode = GetValue("returncode");
        if (root.Name != "response" || returnCode is not ("SUCCESS" or "FAILED"))
        {
            throw new IOException(InvalidResponseMessage);
        }

        return new(
            returnCode is "SUCCESS",
            GetValue("messageKey"),
            GetValue("message"),
            [.. values.Where(value => value.Name is not "returncode")],
            [.. root.Elements("meetings").Elements("meeting").Select(ParseMeeting)]
        );

        string GetValue(string name) => values.FirstOrDefault(value => value.Name == name)?.Value ?? "";
    }

    /// <summary>
    /// Rejects deeply nested XML before it is loaded. Loading is quadratic in the depth: 300 kB of opening tags takes
    /// 20 seconds.
    /// </summary>
    private static void CheckDepth(Stream body)
    {
        using var xml = XmlReader.Create(body, s_settings);
        while (xml.Read())
        {
            if (xml.Depth > MaxDepth)
            {
                throw new IOException(InvalidResponseMessage);
            }
        }

        body.Position = 0;
    }

    private static BbbMeeting ParseMeeting(XElement meeting) =>
        new(
            GetText(meeting.Element("meetingID")),
            GetText(meeting.Element("running")) is "true",
            GetNumber(meeting.Element("participantCount")),
            GetNumber(meeting.Element("moderatorCount"))
        )
        {
            Attendees =
            [
                .. meeting.Elements("attendees").Elements("attendee").Take(MaxAttendees).Select(ParseAttendee),
            ],
        };

    private static MeetingAttendee ParseAttendee(XElement attendee) =>
        new(GetText(attendee.Element("fullName")), GetText(attendee.Element("role")) is "MODERATOR");

    private static string GetText(XElement? element) =>
        element is { HasElements: false, Value: { Length: <= MaxTextLength } text } ? text.Trim() : "";

    private static int GetNumber(XElement? element) =>
        int.TryParse(GetText(element), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
