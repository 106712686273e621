using Actors.TestSilo;
using Microsoft.Extensions.Hosting;

if (args is [SqliteWriter.CommandName, var folder])
{
    await SqliteWriter.RunAsync(folder);
    return;
}

// Runs a silo that hosts the test-only grains.
using var host = AlarmHost.Build(args, isSilo: true);
await host.RunAsync();
