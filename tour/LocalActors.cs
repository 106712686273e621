using System.Diagnostics;
using System.Security.Cryptography;

namespace Actors.Tour;

/// <summary>A process of Actors on a free port, with its data in a temporary folder.</summary>
internal sealed class LocalActors : IAsyncDisposable
{
    private const string Announcement = "Actors is at ";

    /// <summary>What .NET needs to start. Other variables could be settings, and lead to a real database.</summary>
    private static readonly string[] s_inheritedVariables = ["PATH", "HOME", "TMPDIR", "TEMP", "TMP", "SYSTEMROOT"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-tour-");
    private readonly Process _process;

    private LocalActors()
    {
        // The build puts each program in artifacts/bin/<project>/<configuration>.
        var here = new DirectoryInfo(AppContext.BaseDirectory);
        var program = Path.Combine(here.Parent!.Parent!.FullName, "Actors.Api", here.Name, "Actors.Api.dll");
        var dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";
        var start = new ProcessStartInfo(dotnet, [program, "--urls", "http://127.0.0.1:0"])
        {
            WorkingDirectory = _folder.FullName,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        foreach (
            var name in start.Environment.Keys.Except(s_inheritedVariables, StringComparer.OrdinalIgnoreCase).ToList()
        )
        {
            start.Environment.Remove(name);
        }

        start.Environment["Admin__Token"] = AdminToken;

        // The simulated push service is on this machine. By default, Actors sends only to public addresses.
        start.Environment["Push__AllowPrivateEndpoints"] = "true";
        _process = Process.Start(start)!;
    }

    public string AdminToken { get; } = RandomNumberGenerator.GetHexString(48);

    public Uri Address { get; private set; } = null!;

    public static async Task<LocalActors> StartAsync(CancellationToken cancellationToken)
    {
        Console.WriteLine("Starting Actors in a temporary folder.");
        var actors = new LocalActors();
        try
        {
            actors.Address = await ReadAddressAsync(actors._process.StandardOutput, cancellationToken);
            return actors;
        }
        catch
        {
            await actors.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        _folder.Delete(recursive: true);
    }

    private static async Task<Uri> ReadAddressAsync(StreamReader output, CancellationToken cancellationToken)
    {
        var log = new StringBuilder();
        while (await output.ReadLineAsync(cancellationToken) is { } line)
        {
            if (line.StartsWith(Announcement, StringComparison.Ordinal))
            {
                // The process would block on a full pipe.
                _ = output.ReadToEndAsync(CancellationToken.None);
                return new Uri(line[Announcement.Length..]);
            }

            log.AppendLine(line);
        }

        throw new TourException($"Actors did not start.\n{log}");
    }
}
