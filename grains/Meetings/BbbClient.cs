using System.Collections.Concurrent;
using System.Net;
using System.Xml;
using System.Xml.Linq;

namespace Actors.Meetings;

/// <summary>The API of BigBlueButton servers. What they refuse is a value; that they cannot be asked is an <see cref="IOException"/>.</summary>
internal interface IBbbApi
{
    /// <summary>Makes a conference, or finds it when it is there.</summary>
    /// <exception cref="IOException">No answer, or nonsense; the message says what, without an address.</exception>
    Task<BbbCreated> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    );

    /// <exception cref="IOException">No answer, or nonsense, or a refusal.</exception>
    Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken);

    /// <summary>Ends a conference, if it is there.</summary>
    /// <exception cref="IOException">No answer, or nonsense, or a refusal.</exception>
    Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken);

    Uri JoinUrl(string server, ImmutableArray<MeetingParameter> parameters);
}

internal sealed record BbbCreated(BbbProblem? Problem, ImmutableArray<MeetingParameter> Values);

internal sealed record BbbMeeting(string Id, bool Running, int Participants, int Moderators)
{
    public ImmutableArray<MeetingAttendee> Attendees { get; init; } = [];
}

/// <summary>Calls the servers, and signs what browsers are sent to.</summary>
internal sealed class BbbClient(BbbHttp http, BbbServers servers) : IBbbApi
{
    /// <summary>While the secret is being changed: which of the two a server knew the last time.</summary>
    private readonly ConcurrentDictionary<string, string> _known = new(StringComparer.Ordinal);

    public async Task<BbbCreated> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        var answer = await CallAsync(server, "create", parameters, cancellationToken);
        return answer.IsSuccess
            ? new(Problem: null, answer.Values)
            : new(new BbbProblem(answer.MessageKey, answer.Message), []);
    }

    public async Task<ImmutableArray<BbbMeeting>> GetMeetingsAsync(string server, CancellationToken cancellationToken)
    {
        var answer = await CallAsync(server, "getMeetings", [], cancellationToken);
        return answer.IsSuccess
            ? answer.Meetings
            : throw new IOException($"The server refuses to be asked: {answer.MessageKey}. {answer.Message}");
    }

    public async Task EndAsync(
        string server,
        string meeting,
        string moderatorPassword,
        CancellationToken cancellationToken
    )
    {
        var answer = await CallAsync(
            server,
            "end",
            [new("meetingID", meeting), new("password", moderatorPassword)],
            cancellationToken
        );
        if (answer is { IsSuccess: false, MessageKey: not ("notFound" or "invalidMeetingIdentifier") })
        {
            throw new IOException($"The server refuses to end the conference: {answer.MessageKey}.");
        }
    }

    public Uri JoinUrl(string server, ImmutableArray<MeetingParameter> parameters) =>
        Address(ServerOf(server), "join", BbbQuery.Write(parameters), SecretsOf(server)[0]);

    private static Uri Address(BbbServerOptions server, string call, string query, string secret) =>
        new(BbbQuery.Address(server.Url!, call, query, BbbQuery.Checksum(server.Algorithm, call, query, secret)));

    private BbbServerOptions ServerOf(string name) =>
        servers.Last.All.TryGetValue(name, out var server)
            ? server
            : throw new IOException($"There is no server {name}.");

    /// <summary>Those of a server, the one that it knew the last time first.</summary>
    private string[] SecretsOf(string name)
    {
        var server = ServerOf(name);
        string[] secrets = server.PreviousSecret is { } previous ? [server.Secret!, previous] : [server.Secret!];
        return _known.TryGetValue(name, out var known) ? [.. secrets.OrderBy(secret => secret != known)] : secrets;
    }

    private async Task<BbbAnswer> CallAsync(
        string name,
        string call,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        var server = ServerOf(name);
        var query = BbbQuery.Write(parameters);
        BbbAnswer? answer = null;
        foreach (var secret in SecretsOf(name))
        {
            (answer, _) = await http.GetAsync(Address(server, call, query, secret), cancellationToken);
            if (answer.IsSuccess || answer.MessageKey != BbbAnswer.ChecksumError)
            {
                _known[name] = secret;
                break;
            }
        }

        return answer!;
    }
}

/// <summary>How calls are written and signed (BigBlueButton API, "API Security Model").</summary>
internal static class BbbQuery
{
    /// <summary>The parameters as they are sent, and as they are signed.</summary>
    public static string Write(ImmutableArray<MeetingParameter> parameters) =>
        string.Join(
            '&',
            parameters.Select(parameter =>
                $"{Uri.EscapeDataString(parameter.Name)}={Uri.EscapeDataString(parameter.Value)}"
            )
        );

    /// <summary>The checksum of a call, in lower-case hexadecimal digits.</summary>
    /// <param name="query">The query exactly as it is sent, without the checksum.</param>
    public static string Checksum(BbbAlgorithm algorithm, string call, string query, string secret)
    {
        var text = Encoding.UTF8.GetBytes(call + query + secret);
#pragma warning disable CA5350 // what an old server knows; the secret is in the hash, and nothing else protects its calls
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

    public static string Address(Uri server, string call, string query, string checksum)
    {
        var signed = query.Length == 0 ? $"checksum={checksum}" : $"{query}&checksum={checksum}";
        return $"{server.GetLeftPart(UriPartial.Path).TrimEnd('/')}/api/{call}?{signed}";
    }
}

/// <summary>Fetches answers of BigBlueButton servers, of which nothing is believed. Addresses carry the checksum, which is as good as a password: none is in a message.</summary>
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

    /// <summary>An answer, and the time that the server's clock shows.</summary>
    /// <exception cref="IOException">None, or none of BigBlueButton's.</exception>
    internal async Task<(BbbAnswer Answer, DateTimeOffset? Date)> GetAsync(
        Uri address,
        CancellationToken cancellationToken
    )
    {
        using var late = new CancellationTokenSource(options.Value.Timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            using var response = await _http.GetAsync(address, limit.Token);
            var answer = (int)response.StatusCode switch
            {
                >= 300 and < 400 when Uri.TryCreate(address, response.Headers.Location, out var target) => Redirect(
                    response.StatusCode,
                    address,
                    target
                ),
                413 or 414 or 431 => BbbAnswer.Failed(
                    "requestTooLong",
                    "The parameters are too long for the server: shorten them, such as welcome."
                ),
                >= 500 and var status => throw new IOException($"The server answered with the status {status}."),
                _ => BbbAnswer.Read(await response.Content.ReadAsStreamAsync(limit.Token)),
            };
            return (answer, response.Headers.Date);
        }
        catch (OperationCanceledException failure) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException("The server did not answer in time.", failure);
        }
        catch (HttpRequestException failure)
        {
            var isEndless = failure.HttpRequestError is HttpRequestError.ConfigurationLimitExceeded;
            throw new IOException(
                isEndless
                    ? "The server's answer does not end."
                    : $"The server cannot be reached ({failure.HttpRequestError}).",
                failure
            );
        }
    }

    /// <summary>A permanent redirect, or one to https, needs another setting. Any other may pass, like one to a maintenance page.</summary>
    private static BbbAnswer Redirect(HttpStatusCode status, Uri address, Uri target)
    {
        var message =
            $"The server redirects to {target.Scheme}://{target.Authority}{target.AbsolutePath}, and redirects are not followed.";
        return
            status is HttpStatusCode.MovedPermanently or HttpStatusCode.PermanentRedirect
            || target.Scheme != address.Scheme
            ? BbbAnswer.Failed(BbbAnswer.Redirected, message)
            : throw new IOException(message);
    }
}

/// <summary>An answer of a server: XML of which nothing is believed, neither its size nor that it is XML.</summary>
/// <param name="MessageKey">What programs compare; empty when there is none.</param>
/// <param name="Message">What people read; empty when there is none.</param>
/// <param name="Values">The other elements of the answer that hold a text.</param>
internal sealed record BbbAnswer(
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
    private const int MaxText = 8_192;
    private const string Nonsense = "The server's answer is none of BigBlueButton's.";

    private static readonly XmlReaderSettings s_settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        MaxCharactersInDocument = 32 << 20,
    };

    public static BbbAnswer Failed(string key, string message) => new(IsSuccess: false, key, message, [], []);

    /// <exception cref="IOException">It is no answer of BigBlueButton.</exception>
    public static BbbAnswer Read(Stream body)
    {
        XElement answer;
        try
        {
            CheckDepth(body);
            using var xml = XmlReader.Create(body, s_settings);
            answer = XElement.Load(xml);
        }
        catch (Exception failure) when (failure is XmlException or InvalidOperationException)
        {
            throw new IOException(Nonsense, failure);
        }

        var values = answer
            .Elements()
            .Where(element => element.Name != "meetings")
            .Take(MaxValues)
            .Select(element => new MeetingParameter(element.Name.LocalName, TextOf(element)))
            .ToImmutableArray();
        string Value(string name) => values.FirstOrDefault(value => value.Name == name)?.Value ?? "";
        return answer.Name == "response" && Value("returncode") is ("SUCCESS" or "FAILED") and var code
            ? new(
                code is "SUCCESS",
                Value("messageKey"),
                Value("message"),
                [.. values.Where(value => value.Name is not "returncode")],
                [.. answer.Elements("meetings").Elements("meeting").Select(MeetingOf)]
            )
            : throw new IOException(Nonsense);
    }

    /// <summary>Building a tree takes the square of its depth: 20 seconds for 300 kB of opening tags.</summary>
    private static void CheckDepth(Stream body)
    {
        using var xml = XmlReader.Create(body, s_settings);
        while (xml.Read())
        {
            if (xml.Depth > MaxDepth)
            {
                throw new IOException(Nonsense);
            }
        }

        body.Position = 0;
    }

    private static BbbMeeting MeetingOf(XElement meeting) =>
        new(
            TextOf(meeting.Element("meetingID")),
            TextOf(meeting.Element("running")) is "true",
            NumberOf(meeting.Element("participantCount")),
            NumberOf(meeting.Element("moderatorCount"))
        )
        {
            Attendees = [.. meeting.Elements("attendees").Elements("attendee").Take(MaxAttendees).Select(AttendeeOf)],
        };

    private static MeetingAttendee AttendeeOf(XElement attendee) =>
        new(TextOf(attendee.Element("fullName")), TextOf(attendee.Element("role")) is "MODERATOR");

    private static string TextOf(XElement? element) =>
        element is { HasElements: false, Value: { Length: <= MaxText } text } ? text.Trim() : "";

    private static int NumberOf(XElement? element) =>
        int.TryParse(TextOf(element), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
