namespace Actors.Meetings;

/// <summary>The BigBlueButton API. Each method takes the name of a BigBlueButton server.</summary>
public interface IBbbApi
{
    /// <summary>Creates a conference, or returns the existing one. A rejection is returned, not thrown.</summary>
    /// <exception cref="IOException">The server is unreachable, or its response is invalid.</exception>
    Task<BbbCreateResult> CreateAsync(
        string server,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    );

    /// <summary>Returns all conferences on the server, or none if its list is switched off.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task<ImmutableArray<BbbConferenceInfo>> GetMeetingsAsync(string server, CancellationToken cancellationToken);

    /// <summary>Returns a meeting's conference, or null if the server says that there is none.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task<BbbConferenceInfo?> FindConferenceAsync(string server, string meeting, CancellationToken cancellationToken);

    /// <summary>Ends a conference. Succeeds if the conference does not exist.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task EndAsync(string server, string meeting, string moderatorPassword, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the recordings of all conferences of a meeting and of their breakout rooms, including those being
    /// processed.
    /// </summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task<ImmutableArray<BbbRecording>> GetRecordingsAsync(
        string server,
        string meeting,
        CancellationToken cancellationToken
    );

    /// <summary>Deletes a recording. Succeeds without effect if it does not exist or is being processed.</summary>
    /// <exception cref="IOException">The server is unreachable, responds invalidly or rejects the call.</exception>
    Task DeleteRecordingAsync(string server, string recordId, CancellationToken cancellationToken);

    /// <summary>Returns the signed URL to which a participant's browser is redirected.</summary>
    Uri GetJoinUrl(string server, ImmutableArray<MeetingParameter> parameters);
}
