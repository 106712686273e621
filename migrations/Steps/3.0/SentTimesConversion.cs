namespace Actors.Migrations;

/// <summary>Records the times of the tickets that version 1.0 emailed, so that a later move outdates them.</summary>
/// <remarks>Version 2.0 did that after its start, so the data of any later version can still lack some.</remarks>
[Step("3.0", "052-tallying-sent-times")]
internal sealed class SentTimesConversion : IStep
{
    public void Run(StoredData data)
    {
        // The states are "queued" and "sent".
        const string AreMissing =
            "SELECT EXISTS (SELECT 1 FROM tally_outbox WHERE message IS NULL AND state IN (1, 2) AND times IS NULL)";
        if (data.Scalar<bool>(AreMissing))
        {
            data.RequestRebuild("sent-times");
        }
    }
}
