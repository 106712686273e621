namespace Actors.Printing;

/// <summary>The abilities and faults of all terminals' printers, for pages that cannot ask every terminal.</summary>
/// <remarks>A terminal's grain updates its row after writing its own state.</remarks>
public sealed class TerminalPrinterList(Tables tables)
{
    public async Task<PrinterCounts> CountAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<PrinterCounts>(
            """
            SELECT count(*) AS terminals, count(*) FILTER (WHERE two_sided) AS two_sided,
              count(*) FILTER (WHERE colour) AS colour, count(*) FILTER (WHERE annotations) AS annotations
            FROM print_terminal_printer
            """,
            parameters: null,
            cancellationToken
        );
        return rows[0];
    }

    public ValueTask<ImmutableArray<TerminalFault>> ListFaultsAsync(int limit, CancellationToken cancellationToken) =>
        tables.ListAsync<TerminalFault>(
            """
            SELECT terminal, problem FROM print_terminal_printer WHERE problem IS NOT NULL
            ORDER BY terminal LIMIT @limit
            """,
            new { limit },
            cancellationToken
        );

    internal async Task SetAsync(string terminal, ListedPrinter printer, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_terminal_printer (terminal, two_sided, colour, annotations, problem)
            VALUES (@terminal, @TwoSided, @Colour, @Annotations, @problem)
            ON CONFLICT (terminal) DO UPDATE
            SET two_sided = excluded.two_sided, colour = excluded.colour, annotations = excluded.annotations,
              problem = excluded.problem
            """,
            new
            {
                terminal,
                printer.TwoSided,
                printer.Colour,
                printer.Annotations,
                problem = printer.Problem is null ? null : ColumnText.Truncate(printer.Problem),
            },
            cancellationToken
        );

    internal async Task DeleteAsync(string terminal, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_terminal_printer WHERE terminal = @terminal",
            new { terminal },
            cancellationToken
        );
}
