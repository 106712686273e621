namespace Actors.Storage;

/// <summary>Describes a <see cref="DataLoss"/>, for the command line and the console alike.</summary>
public sealed class DataLossTexts(IEnumerable<ModuleSchema> modules)
{
    private readonly IReadOnlyList<RestoreKind> _kinds =
    [
        .. PlatformRestoreKinds.ListWithdrawals(modules),
        .. PlatformRestoreKinds.ListLosses(modules),
    ];

    /// <summary>Says what has happened, up to which time the data survived, and what was lost.</summary>
    public IEnumerable<LocalizableText> DescribeLoss(DataLoss loss, Func<DateTimeOffset, string> formatTime)
    {
        yield return DescribeCause(loss.Reason, formatTime(loss.StartedAt));
        if (loss is { Reason: not EpochReason.Move, SurvivedUntil: { } survivedUntil })
        {
            var time = formatTime(survivedUntil);
            yield return loss.Report is { Replaced: ReplacedData.OtherInstallation }
                ? Translatable("All earlier data was replaced by another installation’s backup of {time}.", time)
                : Translatable("The data up to {time} survived.", time);
        }

        if (loss.Report is { Lost.Count: > 0 } report)
        {
            yield return Translatable("Probably lost: {counts}.", ListCounts(report.Lost));
        }

        var isCounted = loss.Report is { Replaced: ReplacedData.Continued, Incomplete.Count: 0 };
        if (loss.IsUnconfirmed && !isCounted)
        {
            yield return Translatable("Tickets and other records that were added later may be missing unnoticed.");
        }
    }

    /// <summary>Says which later withdrawals stay in force, and which may have been undone.</summary>
    public IEnumerable<LocalizableText> DescribeWithdrawals(RestoreReport report)
    {
        if (report.Kept.Count > 0)
        {
            yield return Translatable("Kept from the replaced data: {counts}.", ListCounts(report.Kept));
        }

        if (report.Incomplete.Count > 0)
        {
            yield return Translatable(
                "These could not be read completely from the replaced data, so check them: {kinds}.",
                JoinWithCommas(report.Incomplete.Select(GetLabel))
            );
        }

        if (DescribeReplacedData(report.Replaced) is { } limitation)
        {
            yield return limitation;
        }
    }

    private static LocalizableText DescribeCause(EpochReason reason, string time) =>
        reason switch
        {
            EpochReason.Failover => Translatable(
                "A database failover or recovery was detected at {time}. The last changes before it may be lost.",
                time
            ),
            EpochReason.Restore => Translatable(
                "The database was restored at {time}. Changes made after the backup are lost.",
                time
            ),
            EpochReason.Move => Translatable("The data was moved at {time}. Nothing was lost.", time),
            _ => Translatable(
                "At {time}, a scanner showed that the database has lost scans. "
                    + "It was probably replaced by an older copy.",
                time
            ),
        };

    private static LocalizableText? DescribeReplacedData(ReplacedData replaced) =>
        replaced switch
        {
            ReplacedData.None => Translatable(
                "There was no data to compare with, so whatever was revoked after the backup works again."
            ),
            ReplacedData.Unreadable => Translatable(
                "The replaced data is unreadable, so whatever was revoked after the backup works again."
            ),
            ReplacedData.OtherInstallation => Translatable(
                "The replaced data is another installation’s, so whatever was revoked after the backup works again."
            ),
            ReplacedData.Diverged => Translatable(
                "The replaced data did not continue from this backup. Its revocations were kept, "
                    + "but not its deletions, removed roles or changed passwords, and it may lack later ones."
            ),
            _ => null,
        };

    private LocalizableText ListCounts(IReadOnlyDictionary<string, int> counts) =>
        JoinWithCommas(counts.Select(pair => Translatable("{kind} ({count})", GetLabel(pair.Key), pair.Value)));

    private LocalizableText GetLabel(string name) =>
        _kinds.FirstOrDefault(kind => kind.Name == name)?.Label ?? Verbatim(name);
}
