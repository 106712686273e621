using System.Xml;
using System.Xml.Linq;

namespace Actors.Meetings;

/// <summary>A BigBlueButton response, parsed from untrusted XML with limits on its size and depth.</summary>
/// <param name="MessageKey">The machine-readable error code, or an empty string.</param>
/// <param name="Message">The human-readable message, or an empty string.</param>
/// <param name="Values">The text of each top-level element except <c>returncode</c> and <c>meetings</c>.</param>
internal sealed record BbbResponse(
    bool IsSuccess,
    string MessageKey,
    string Message,
    ImmutableArray<MeetingParameter> Values,
    ImmutableArray<BbbConferenceInfo> Meetings
)
{
    public const string ChecksumErrorKey = "checksumError";
    public const string RedirectedKey = "redirected";
    public const string RequestTooLongKey = "requestTooLong";

    private const int MaxValues = 200;
    private const int MaxDepth = 32;
    private const int MaxNodes = 500_000;
    private const int MaxAttributes = 100_000;
    private const int MaxAttendees = 1_000;
    private const int MaxRecordings = 1_000;
    private const int MaxPlaybacks = 10;
    private const int MaxTextLength = 8_192;
    private const string InvalidResponseMessage = "The response is not a valid BigBlueButton response.";

    private static readonly XmlReaderSettings s_settings = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        IgnoreWhitespace = true,
        MaxCharactersInDocument = 32 << 20,
    };

    public ImmutableArray<BbbRecording> Recordings { get; init; } = [];

    /// <summary>The conference that a <c>getMeetingInfo</c> response describes, or null.</summary>
    public BbbConferenceInfo? Conference { get; init; }

    public static BbbResponse CreateFailure(string key, string message) => new(IsSuccess: false, key, message, [], []);

    /// <summary>Parses a response from a seekable stream.</summary>
    /// <exception cref="IOException">The body is not a valid BigBlueButton response.</exception>
    public static BbbResponse Read(Stream body)
    {
        XElement root;
        try
        {
            CheckAttributes(body);
            CheckNodes(body);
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
        )
        {
            Conference = root.Element("running") is null ? null : ParseMeeting(root),
            Recordings =
            [
                .. root.Elements("recordings").Elements("recording").Take(MaxRecordings).Select(ParseRecording),
            ],
        };

        string GetValue(string name) => values.FirstOrDefault(value => value.Name == name)?.Value ?? "";
    }

    /// <summary>Counts equals signs, because a reader allocates all attributes of an element at once.</summary>
    private static void CheckAttributes(Stream body)
    {
        Span<byte> buffer = stackalloc byte[4_096];
        var count = 0;
        for (var length = body.Read(buffer); length > 0; length = body.Read(buffer))
        {
            count += buffer[..length].Count((byte)'=');
        }

        if (count > MaxAttributes)
        {
            throw new IOException(InvalidResponseMessage);
        }

        body.Position = 0;
    }

    /// <summary>
    /// Rejects XML with too many or too deeply nested nodes before it is loaded. An empty element takes 16 times its
    /// size. The load time grows with the square of the depth, so 300 kB of opening tags would take 20 seconds.
    /// </summary>
    private static void CheckNodes(Stream body)
    {
        var nodes = 0;
        using var xml = XmlReader.Create(body, s_settings);
        while (xml.Read())
        {
            nodes += xml.NodeType is XmlNodeType.EndElement ? 0 : 1;
            if (xml.Depth > MaxDepth || nodes > MaxNodes)
            {
                throw new IOException(InvalidResponseMessage);
            }
        }

        body.Position = 0;
    }

    private static BbbConferenceInfo ParseMeeting(XElement meeting) =>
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
        new(
            GetText(attendee.Element("fullName")),
            GetText(attendee.Element("role")) is "MODERATOR",
            GetText(attendee.Element("userID"))
        );

    private static BbbRecording ParseRecording(XElement recording)
    {
        var id = GetText(recording.Element("recordID"));
        var state = GetRecordingState(recording);
        var formats = recording.Elements("playback").Elements("format").Take(MaxPlaybacks);
        var rooms = recording.Elements("breakoutRooms").Elements("breakoutRoom");

        // A record ID ends with the conference's creation time, which is known even while the recording is processed.
        var startedAt = ParseTime(GetText(recording.Element("startTime"))) ?? ParseTime(id.Split('-')[^1]);
        return new BbbRecording(
            id,
            GetText(recording.Element("meetingID")),
            state,
            startedAt ?? DateTimeOffset.UnixEpoch,
            ParseTime(GetText(recording.Element("endTime"))),
            state is BbbRecording.Published ? [.. formats.Select(ParsePlayback).OfType<RecordingPlayback>()] : []
        )
        {
            BreakoutRoomIds = [.. rooms.Select(GetText).Where(room => room.Length > 0)],
        };
    }

    /// <summary>Recordings from old versions of BigBlueButton have no state, or the state <c>available</c>.</summary>
    private static string GetRecordingState(XElement recording)
    {
        var state = GetText(recording.Element("state"));
        if (state is not ("" or "available"))
        {
            return state;
        }

        return GetText(recording.Element("published")) is "true" ? BbbRecording.Published : BbbRecording.Unpublished;
    }

    /// <summary>Returns null unless the URL is a web address, because the console shows it as a link.</summary>
    private static RecordingPlayback? ParsePlayback(XElement format) =>
        Uri.TryCreate(GetText(format.Element("url")), UriKind.Absolute, out var url) && url.Scheme is "https" or "http"
            ? new RecordingPlayback(GetText(format.Element("type")), url)
            : null;

    /// <summary>Parses Unix milliseconds. BigBlueButton sends 0 or nothing for an unknown time.</summary>
    private static DateTimeOffset? ParseTime(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
        && milliseconds > 0
        && milliseconds <= DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;

    private static string GetText(XElement? element) =>
        element is { HasElements: false, Value: { Length: <= MaxTextLength } text } ? text.Trim() : "";

    private static int GetNumber(XElement? element) =>
        int.TryParse(GetText(element), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
