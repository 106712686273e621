namespace Actors.Printing;

// Tracks the abilities and faults of the terminal's printer.
internal sealed partial class TerminalGrain
{
    /// <summary>The row that this activation last wrote to the list of printers, or null.</summary>
    private ListedPrinter? _listedPrinter;

    public async Task ReportPrinterAsync(Guid connection, PrinterReport report)
    {
        if (HasOtherConnection(connection))
        {
            return;
        }

        var next = _state.WithPrinterReport(report, time.GetUtcNow());
        if (next != _state)
        {
            await SaveStateAndPropagateAsync(next);
        }
    }

    /// <remarks>
    /// A new activation knows no connection until the next renewal. It must accept reports meanwhile, because the
    /// terminal sends each of them only once.
    /// </remarks>
    private bool HasOtherConnection(Guid connection) => _connection is not null && _connection.Id != connection;

    private async Task UpdatePrinterListAsync()
    {
        var printer = _state.ToListedPrinter();
        if (printer is null || printer == _listedPrinter)
        {
            return;
        }

        try
        {
            await printerList.SetAsync(Id, printer, CancellationToken.None);
            _listedPrinter = printer;
        }
        catch (IOException exception)
        {
            // Do not fail the print. The next state change, such as a QR token rotation, retries the update.
            LogPrinterListUpdateFailed(exception, Id);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to list the printer of terminal {Terminal}.")]
    private partial void LogPrinterListUpdateFailed(Exception exception, string terminal);
}
