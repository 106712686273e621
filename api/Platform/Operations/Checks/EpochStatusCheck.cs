using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Reports a recent failover or restore of the database.</summary>
internal sealed class EpochStatusCheck(EpochStore epochs, TimeProvider time) : StatusCheck(order: 200)
{
    private static readonly TimeSpan s_reportPeriod = TimeSpan.FromDays(1);

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var epoch = await epochs.RefreshAsync(cancellationToken);
        if (epoch == DatabaseEpoch.Initial)
        {
            return stored;
        }

        var isRecent = time.GetUtcNow() - epoch.StartedAt < s_reportPeriod;
        return stored with { Epoch = new(epoch.StartedAt, epoch.Reason) { Recent = isRecent ? epoch : null } };
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.Epoch is { Recent: not null } epoch)
        {
            yield return Findings.Create(
                StatusSubjects.Storage,
                Warning,
                DescribeEpoch(epoch),
                epoch.Remedy ?? Translatable("Repeat the changes that were lost, especially erasures and revocations.")
            );
        }
    }

    private static LocalizableText DescribeEpoch(EpochStatus epoch)
    {
        var time = FormatUtc(epoch.StartedAt);
        return epoch.Reason switch
        {
            EpochReason.Failover => Translatable(
                "A database failover or recovery was detected at {time}. The last changes before it may be lost.",
                time
            ),
            EpochReason.Restore => Translatable(
                "The database was restored at {time}. Changes made after the backup are lost.",
                time
            ),
            _ => Translatable(
                "At {time}, a scanner showed that the database has lost scans. "
                    + "It was probably replaced by an older copy.",
                time
            ),
        };
    }
}
