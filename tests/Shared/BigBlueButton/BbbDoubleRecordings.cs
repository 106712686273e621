using System.Collections.Concurrent;
using System.Xml.Linq;

namespace Actors.TestKit;

/// <summary>
/// The recordings of a <see cref="BbbDouble"/>. As on a real server, a deleted recording only changes its state, and
/// one that is being processed cannot be deleted.
/// </summary>
public sealed class BbbDoubleRecordings
{
    private readonly ConcurrentDictionary<string, Recording> _recordings = new(StringComparer.Ordinal);

    /// <summary>Returns the states of a meeting's recordings, oldest first.</summary>
    public IReadOnlyList<string> GetStates(string meetingId) => [.. List(meetingId).Select(item => item.State)];

    /// <summary>Changes the state of all recordings of a meeting, for example to <c>processing</c>.</summary>
    public void SetState(string meetingId, string state)
    {
        foreach (var recording in List(meetingId))
        {
            _recordings[recording.Conference.InternalId] = recording with { State = state };
        }
    }

    /// <summary>Publishes a breakout room of a meeting's only recording, and returns the room's meeting ID.</summary>
    public string AddBreakoutRoom(string meetingId)
    {
        var parent = List(meetingId).Single().Conference;
        var room = parent with { Id = $"{Guid.NewGuid():N}", CreateTime = parent.CreateTime + 1_000 };
        _recordings[room.InternalId] = new Recording(room, "published", parent.InternalId);
        return room.Id;
    }

    /// <summary>Publishes the recording of a conference that has ended, if it was recorded.</summary>
    internal void Add(BbbConference conference)
    {
        if (conference.Parameters.GetValueOrDefault("record") is "true" && !conference.UserIds.IsEmpty)
        {
            _recordings[conference.InternalId] = new Recording(conference, "published");
        }
    }

    /// <summary>Returns the elements of a <c>getRecordings</c> response.</summary>
    internal XElement[] ToXml(string meetingId, string recordIds, string states)
    {
        var ids = recordIds.Split(',', StringSplitOptions.RemoveEmptyEntries);
        var matches =
            ids.Length > 0
                ? _recordings.Values.Where(item => ids.Contains(item.Conference.InternalId))
                : List(meetingId);
        var wanted = (states.Length > 0 ? states : "published,unpublished").Split(',');
        var found = matches.Where(item => states is "any" || wanted.Contains(item.State)).ToList();
        if (found.Count > 0)
        {
            return [new XElement("recordings", found.Select(ToRecordingXml))];
        }

        return [new XElement("recordings"), new XElement("messageKey", "noRecordings")];
    }

    internal bool TryDelete(string recordId)
    {
        if (_recordings.GetValueOrDefault(recordId) is not { State: "published" or "unpublished" } recording)
        {
            return false;
        }

        _recordings[recordId] = recording with { State = "deleted" };
        return true;
    }

    private XElement ToRecordingXml(Recording recording)
    {
        var conference = recording.Conference;
        var isPublished = recording.State is "published";
        var format = new XElement(
            "format",
            new XElement("type", "presentation"),
            new XElement("url", $"https://bbb.example.org/playback/presentation/2.3/{conference.InternalId}")
        );
        var rooms = _recordings
            .Values.Where(item => item.ParentId == conference.InternalId)
            .Select(item => new XElement("breakoutRoom", item.Conference.InternalId));
        return new XElement(
            "recording",
            new XElement("recordID", conference.InternalId),
            new XElement("meetingID", conference.Id),
            new XElement("name", conference.Name),
            new XElement("published", isPublished),
            new XElement("state", recording.State),
            new XElement("startTime", conference.CreateTime),
            new XElement("endTime", conference.CreateTime + 90_000),
            new XElement("breakoutRooms", rooms),
            new XElement("playback", isPublished ? format : null)
        );
    }

    private IEnumerable<Recording> List(string meetingId) =>
        _recordings.Values.Where(item => item.Conference.Id == meetingId).OrderBy(item => item.Conference.CreateTime);

    private sealed record Recording(BbbConference Conference, string State, string? ParentId = null);
}
