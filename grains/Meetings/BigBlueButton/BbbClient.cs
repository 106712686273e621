using System.Collections.Concurrent;

namespace Actors.Meetings;

/// <summary>Implements the BigBlueButton API with signed HTTP requests.</summary>
public sealed class BbbClient(BbbHttp http, BbbServerProvider servers) : IBbbApi
{
    private const int MaxBreakoutRooms = 1_000;

    /// <summary>Keeps a request's URL below the 8 KiB that web servers accept.</summary>
    private const int MaxRecordIdsPerRequest = 100;

    /// <summary>
    /// The secret that each server last accepted. If a server has two secrets, this one is tried first.
    /// </summary>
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

    public async Task<ImmutableArray<BbbConferenceInfo>> GetMeetingsAsync(
        string server,
        CancellationToken cancellationToken
    )
    {
        var response = await CallAsync(server, "getMeetings", [], cancellationToken);
        if (response is { IsSuccess: false, MessageKey: not BbbRefusals.UnsupportedRequestKey })
        {
            throw new IOException(
                $"The BigBlueButton server rejected getMeetings: {response.MessageKey}. {response.Message}"
            );
        }

        return response.Meetings;
    }

    public async Task<BbbConferenceInfo?> FindConferenceAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    )
    {
        var response = await CallAsync(server, "getMeetingInfo", [new("meetingID", meeting)], cancellationToken);
        if (BbbRefusals.IsUnknownConference(response.MessageKey))
        {
            return null;
        }

        return response.Conference
            ?? throw new IOException($"The BigBlueButton server rejected getMeetingInfo: {response.MessageKey}.");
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
        if (!response.IsSuccess && !BbbRefusals.IsUnknownConference(response.MessageKey))
        {
            throw new IOException($"The BigBlueButton server refused to end the conference: {response.MessageKey}.");
        }
    }

    public async Task<ImmutableArray<BbbRecording>> GetRecordingsAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    )
    {
        var recordings = await QueryRecordingsAsync(server, new("meetingID", meeting), cancellationToken);

        // A breakout room has a meeting ID of its own, so only the main conference's recording leads to it.
        var rooms = recordings
            .Where(recording => recording.MeetingId == meeting)
            .SelectMany(recording => recording.BreakoutRoomIds)
            .Take(MaxBreakoutRooms)
            .ToList();
        foreach (var ids in rooms.Chunk(MaxRecordIdsPerRequest))
        {
            var filter = new MeetingParameter("recordID", string.Join(',', ids));
            recordings = recordings.AddRange(await QueryRecordingsAsync(server, filter, cancellationToken));
        }

        return [.. recordings.DistinctBy(recording => recording.RecordId)];
    }

    public async Task DeleteRecordingAsync(string server, string recordId, CancellationToken cancellationToken)
    {
        var response = await CallAsync(server, "deleteRecordings", [new("recordID", recordId)], cancellationToken);
        if (response is { IsSuccess: false, MessageKey: not "notFound" })
        {
            throw new IOException($"The BigBlueButton server refused to delete a recording: {response.MessageKey}.");
        }
    }

    public Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters)
    {
        var settings = GetServer(server);
        var call = Sign(settings, "join", BbbQuery.Encode(parameters), GetSecrets(server)[0]);
        return new(http.GetApiUrl(settings.Url!) + call);
    }

    private static string Sign(BbbServerOptions server, string call, string query, string secret) =>
        BbbQuery.BuildCall(call, query, BbbQuery.ComputeChecksum(server.Algorithm, call, query, secret));

    private async Task<ImmutableArray<BbbRecording>> QueryRecordingsAsync(
        string server,
        MeetingParameter filter,
        CancellationToken cancellationToken
    )
    {
        // By default, recordings that are being processed are left out. The state "any" would add the deleted ones.
        var response = await CallAsync(
            server,
            "getRecordings",
            [filter, new("state", "processing,processed,published,unpublished")],
            cancellationToken
        );
        if (!response.IsSuccess)
        {
            throw new IOException($"The BigBlueButton server rejected getRecordings: {response.MessageKey}.");
        }

        return response.Recordings;
    }

    private BbbServerOptions GetServer(string name) =>
        servers.CachedServers.All.TryGetValue(name, out var server)
            ? server
            : throw new DependencyUnavailableException($"The BigBlueButton server {name} is not configured.");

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

    /// <summary>
    /// Calls the BigBlueButton API. If the checksum is rejected and the server has two secrets (current and previous),
    /// retries with the other one.
    /// </summary>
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
            (response, _) = await http.CallAsync(server.Url!, Sign(server, call, query, secret), cancellationToken);
            if (response.IsSuccess || response.MessageKey != BbbResponse.ChecksumErrorKey)
            {
                _acceptedSecrets[name] = secret;
                break;
            }
        }

        return response!;
    }
}
