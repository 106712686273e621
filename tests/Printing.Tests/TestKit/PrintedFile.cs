namespace Actors.TestKit;

/// <summary>Writes the records of finished prints and sums them up, for tests of what reads such records.</summary>
internal static class PrintedFile
{
    /// <summary>Returns the statistics of all days.</summary>
    public static Task<ImmutableArray<PrintTotals>> ListAllAsync(this PrintLog log, PrintSumBy by) =>
        log.GetTotalsAsync(by, new(new(1970, 1, 1), new(2999, 12, 31)), limit: 10_000, CancellationToken.None);

    extension(PrintLedger ledger)
    {
        /// <summary>Orders a print and charges it in full, as a download by a print-api terminal does.</summary>
        public async Task<PrintRecord> AddPrintedAsync(
            long? member,
            string terminal,
            DateTimeOffset at,
            int sheets,
            Guid? file = null
        )
        {
            var cancellation = CancellationToken.None;
            var print = new PrintRecord(
                Guid.NewGuid(),
                file ?? Guid.NewGuid(),
                member,
                terminal,
                Job: Guid.NewGuid(),
                Ordinal: 0,
                PrintOptions.Default,
                sheets,
                at,
                at
            );
            var printed = PrintSettlement.Download(print, at);
            await ledger.AddAsync([print], cancellation);
            await ledger.SaveAsync([(print, printed)], cancellation);
            return printed;
        }
    }
}
