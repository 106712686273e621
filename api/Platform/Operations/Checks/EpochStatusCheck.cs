using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Reports a failover or restore of the database for a day, or until its loss is confirmed.</summary>
internal sealed class EpochStatusCheck(EpochStore epochs, DataLossTexts texts, TimeProvider time)
    : StatusCheck(order: 200)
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
        var isMove = epoch.Reason is EpochReason.Move;
        var status = new EpochStatus(epoch.StartedAt, epoch.Reason)
        {
            Recent = isRecent && !isMove ? epoch : null,
            IsRecentMove = isRecent && isMove,
            Loss = await epochs.FindLossAsync(cancellationToken),
        };
        return stored with { Epoch = status };
    }

    public override StatusCard? DescribeCard(StatusReport status)
    {
        if (status.Stored?.Epoch is not { IsRecentMove: true, Loss: { Reason: EpochReason.Move } move })
        {
            return null;
        }

        List<(LocalizableText Message, LocalizableText Remedy)> notes =
        [
            (JoinSentences(texts.DescribeLoss(move, FormatUtc)), Translatable("Send open staff invitations again.")),
        ];
        if (status.FormerDataPaths.Count > 0)
        {
            notes.Add(
                (
                    BackupStatusCheck.FormerDataMessage,
                    JoinSentences([
                        BackupStatusCheck.FormerDataRemedy,
                        Verbatim(string.Join(' ', status.FormerDataPaths)),
                    ])
                )
            );
        }

        return new(Translatable("Planned move"), notes);
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.Epoch is not { Loss: { } loss } epoch || (epoch.Recent is null && !loss.IsUnconfirmed))
        {
            yield break;
        }

        List<LocalizableText> remedy = [.. loss.Report is { } report ? texts.DescribeWithdrawals(report) : []];
        if (epoch.Remedy is { } moduleRemedy)
        {
            remedy.Add(moduleRemedy);
        }

        remedy.Add(
            loss.Report is { Replaced: ReplacedData.Continued, Incomplete.Count: 0 }
                ? Translatable("Repeat the other changes that were lost.")
                : Translatable("Repeat the changes that were lost, especially erasures and revocations.")
        );
        if (loss.IsUnconfirmed)
        {
            remedy.Add(Translatable("An administrator must then confirm the loss on the status page."));
        }

        yield return Findings.Create(
            StatusSubjects.Storage,
            Warning,
            JoinSentences(texts.DescribeLoss(loss, FormatUtc)),
            JoinSentences(remedy)
        );
    }
}
