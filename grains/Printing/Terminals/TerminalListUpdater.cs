namespace Actors.Printing;

/// <summary>Copies a terminal's state to the lists of terminals and printers.</summary>
/// <remarks>
/// Each activation of a terminal has its own instance, which remembers the row that it wrote in order to skip an
/// unchanged one. A failed update does not fail the print: the next state change, such as a QR token rotation, retries
/// it.
/// </remarks>
internal sealed partial class TerminalListUpdater(
    TerminalIndex index,
    TerminalPrinterList printerList,
    ILogger<TerminalGrain> logger
)
{
    private ListedPrinter? _listedPrinter;

    /// <remarks>Call it before the first write of the state, so that every stored terminal can be found.</remarks>
    public async Task AddTerminalAsync(string terminalId) => await index.AddAsync(terminalId, CancellationToken.None);

    public async Task UpdatePrinterAsync(string terminalId, TerminalState terminal)
    {
        var printer = terminal.ToListedPrinter();
        if (printer is null || printer == _listedPrinter)
        {
            return;
        }

        try
        {
            await printerList.SetAsync(terminalId, printer, CancellationToken.None);
            _listedPrinter = printer;
        }
        catch (IOException exception)
        {
            LogPrinterListUpdateFailed(exception, terminalId);
        }
    }

    public Task RemovePrinterAsync(string terminalId) => printerList.DeleteAsync(terminalId, CancellationToken.None);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to list the printer of terminal {Terminal}.")]
    private partial void LogPrinterListUpdateFailed(Exception exception, string terminal);
}
