namespace Actors.Api.Privacy;

/// <summary>The progress of the erasures of some records.</summary>
/// <param name="Records">One entry for each distinct record in the request.</param>
public sealed record ErasureReport(IReadOnlyList<RecordErasure> Records)
{
    /// <summary>Whether at least one erasure has not completed yet.</summary>
    public bool Pending => Records.Any(record => record.State is ErasureState.Pending or ErasureState.Failing);

    /// <summary>
    /// Whether recordings of these records may still be on BigBlueButton. It is true for meetings and participants
    /// while the recordings of any erasure are being deleted, because a completed erasure no longer knows its meeting.
    /// </summary>
    public bool RecordingsPending { get; init; }

    /// <summary>
    /// For how many days the automatic backups still hold the erased data, or null if there are no automatic backups.
    /// Downloads and other copies hold it until they are deleted.
    /// </summary>
    public int? KeptInBackupsDays { get; init; }
}

/// <summary>The progress of one record's erasure.</summary>
/// <param name="RequestedAt">Null if the state is <c>unknown</c>.</param>
/// <param name="CompletedAt">Null unless the state is <c>completed</c>.</param>
public sealed record RecordErasure(
    string Kind,
    string Id,
    ErasureState State,
    DateTimeOffset? RequestedAt,
    DateTimeOffset? CompletedAt
);
