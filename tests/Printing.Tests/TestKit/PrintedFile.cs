namespace Actors.TestKit;

/// <summary>Writes the record of a finished print, for tests of what reads such records.</summary>
internal static class PrintedFile
{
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
