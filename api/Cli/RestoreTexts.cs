namespace Actors.Api.Cli;

/// <summary>Tells the operator what a restore has lost and kept, and what to do next.</summary>
internal static class RestoreTexts
{
    private const string StaleMoveNotice =
        "This is not a planned move, because Actors was running during or after the backup. To lose nothing, stop it, "
        + "make a new backup of the old database, and restore that with --planned-move --replace.";

    /// <param name="isPlannedMove">Whether the operator expects that nothing was lost.</param>
    public static IEnumerable<string> Describe(
        DataLoss loss,
        RestoredErasures erasures,
        IEnumerable<ModuleSchema> schemas,
        bool isPlannedMove
    )
    {
        var texts = new DataLossTexts(schemas);
        if (loss.Reason is EpochReason.Move)
        {
            return
            [
                .. texts.DescribeLoss(loss, FormatTime).Select(sentence => sentence.ToString()),
                "Staff must sign in again. Send open staff invitations again.",
                .. erasures.Warnings,
            ];
        }

        string[] notice = isPlannedMove && loss.IsUnconfirmed ? [StaleMoveNotice] : [];
        return [.. notice, .. DescribeLoss(loss, texts), .. ErasureCommands.DescribeRestore(erasures)];
    }

    private static IEnumerable<string> DescribeLoss(DataLoss loss, DataLossTexts texts)
    {
        var report = loss.Report!;
        foreach (var sentence in texts.DescribeLoss(loss, FormatTime).Concat(texts.DescribeWithdrawals(report)))
        {
            yield return sentence.ToString();
        }

        yield return report.Replaced is ReplacedData.Continued or ReplacedData.Diverged
            ? "Not kept: changes to entry rules, to the dates of tickets, permits and meetings, to the passwords of "
                + "other servers, voided scans, stopped mailings and shorter retention periods. Repeat them."
            : "The backup's retention periods apply from the start. If you had lengthened one, repeat that at once.";
        yield return "Send open staff invitations again. If no administrator can sign in, "
            + "create a key with 'token create --name NAME --scope admin', sign in with it, and open Team.";
        if (loss.IsUnconfirmed)
        {
            yield return "Sign-up is paused until an administrator confirms the loss on the status page, "
                + "which also lists the lost tickets that are known.";
        }
    }

    private static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
