namespace Actors.Printing;

/// <summary>Lists the terminals whose grains may have stored state, including terminals that were removed.</summary>
internal sealed class TerminalIndex(Tables tables)
{
    private const int MaxConcurrency = 16;

    public async Task AddAsync(string terminal, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "INSERT INTO print_terminal (id) VALUES (@terminal) ON CONFLICT (id) DO NOTHING",
            new { terminal },
            cancellationToken
        );

    /// <summary>Runs a call for each terminal's ID. Failures are thrown after the last terminal.</summary>
    public async Task ForEachAsync(Func<string, Task> call, CancellationToken cancellationToken) =>
        await FanOut.RunAndCountAsync(
            await tables.ListAsync<string>("SELECT id FROM print_terminal", parameters: null, cancellationToken),
            MaxConcurrency,
            async terminal =>
            {
                await call(terminal).WaitAsync(cancellationToken);
                return true;
            },
            cancellationToken
        );
}
