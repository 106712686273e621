using System.Diagnostics;
using System.Net.Http.Headers;

namespace Actors.Deploy.Tests;

/// <summary>deploy/local-cluster.sh as an operator types it, on the programs that were built for the tests.</summary>
public sealed class LocalClusterTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-cluster-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync()
    {
        // PostgreSQL, which is not run as root, has to get in.
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(_folder, File.GetUnixFileMode(_folder) | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute);
        }

        return default;
    }

    public async ValueTask DisposeAsync()
    {
        await RunAsync("down");
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Cluster_StartedKilledAndScaled_ServesThroughItsBalancer()
    {
        var (started, output) = await RunAsync("up");
        Assert.True(started == 0, output);
        var ready = output.TrimEnd().Split('\n')[^1].Split(' ');
        Assert.Equal("READY", ready[0]);
        using var client = new HttpClient { BaseAddress = new Uri(ready[1]) };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", ready[2]);
        using (var campaign = await client.PutAsJsonAsync("/api/campaigns/door", new { name = "Door" }, Cancel))
        {
            campaign.EnsureSuccessStatusCode();
        }

        await IsActiveAsync(3);

        Assert.Equal(0, (await RunAsync("kill", "2")).Code);
        Assert.Contains("silo-2", (await RunAsync("status")).Output.Split('\n').Single(line => line.EndsWith("not running", StringComparison.Ordinal)), StringComparison.Ordinal);

        var (scaled, told) = await RunAsync("scale", "2");
        Assert.True(scaled == 0, told);
        await IsActiveAsync(2);
        Assert.Equal("Door", (await client.GetFromJsonAsync<JsonElement>("/api/campaigns/door", Cancel)).GetProperty("name").GetString());
        Assert.NotEqual(0, (await RunAsync("kill", "3")).Code);
    }

    private async Task IsActiveAsync(int silos) =>
        Assert.EndsWith(string.Create(CultureInfo.InvariantCulture, $"\n{silos} active silos\n"), (await RunAsync("status")).Output, StringComparison.Ordinal);

    private async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo(Script(), arguments)
        {
            WorkingDirectory = _folder,
            Environment = { ["CLUSTER_DIR"] = _folder, ["CLUSTER_API"] = Programs.PathOf(Programs.Api), ["CLUSTER_SILO"] = Programs.PathOf(Programs.Silo) },
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var told = process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        var complained = process.StandardError.ReadToEndAsync(CancellationToken.None);
        await process.WaitForExitAsync(CancellationToken.None);
        return (process.ExitCode, await complained + await told);
    }

    private static string Script()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder!.FullName, "Actors.sln")))
        {
            folder = folder.Parent;
        }

        return Path.Combine(folder.FullName, "deploy", "local-cluster.sh");
    }
}
