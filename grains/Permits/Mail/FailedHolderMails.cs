namespace Actors.Permits;

/// <summary>Notes in a permit's history that an email to its holder has failed.</summary>
internal sealed class FailedHolderMails(TimeProvider time) : IMailFailureRecorder
{
    public SqlStatement Record(string mailId, SqlStatement condition) =>
        PermitMailIds.FindHolderMail(mailId) is var (key, entryId)
            ? HolderMails.RecordOutcome(key, entryId, PermitChangeKinds.EmailFailed, time.GetUtcNow(), condition)
            : SqlStatement.None;
}
