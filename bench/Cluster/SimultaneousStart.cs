using System.Net;

namespace Actors.Bench.Cluster;

/// <summary>
/// Starts ten processes concurrently on an empty database. Checks that they create only one schema, one cluster TLS
/// certificate and one admin token.
/// </summary>
internal static class SimultaneousStart
{
    private const int SiloCount = 4;
    private const int ApiCount = 6;
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(6);

    public static async Task<string> RunAsync()
    {
        using var deadline = new CancellationTokenSource(s_timeout);
        await using var postgres = await PostgresServer.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        var silos = Enumerable
            .Range(0, SiloCount)
            .Select(_ => new SupervisedSilo(cancel => SiloProcess.StartAsync(database, cancel)))
            .ToList();
        var apis = Enumerable
            .Range(0, ApiCount)
            .Select(_ => ApiProcess.StartWithoutTokenAsync(deadline.Token, "--ConnectionStrings:Actors", database))
            .ToList();
        try
        {
            // Start the silos with retries. Silos that join in the same instant have no connection to each other yet,
            // so a slow one can be declared dead.
            await Task.WhenAll(silos.Select(silo => silo.StartWithRetriesAsync(deadline.Token)).Concat(apis));
            await CheckAdminTokenAsync(await Task.WhenAll(apis), deadline.Token);
            await CheckDatabaseAsync(database, deadline.Token);
            return $"{SiloCount} silos and {ApiCount} API processes share one schema, one certificate and one admin token.";
        }
        finally
        {
            foreach (var started in apis.Where(api => api.IsCompletedSuccessfully))
            {
                var api = await started;
                await api.DisposeAsync();
            }

            foreach (var silo in silos)
            {
                await silo.DisposeAsync();
            }
        }
    }

    private static async Task CheckAdminTokenAsync(ApiProcess[] apis, CancellationToken cancellationToken)
    {
        var files = apis.Select(api => Path.Combine(api.DataPath, "admin-token")).Where(File.Exists).ToList();
        Check.That(files.Count == 1);
        var token = (await File.ReadAllTextAsync(files[0], cancellationToken)).Trim();
        Check.That(apis.Count(api => api.Output.Contains($"saved in {files[0]}", StringComparison.Ordinal)) == 1);
        foreach (var api in apis)
        {
            Check.That(!api.Output.Contains(token, StringComparison.Ordinal));
            using var client = api.CreateClient(admin: false);
            client.DefaultRequestHeaders.Authorization = new("Bearer", token);
            using var response = await client.GetAsync(new Uri("/api/tokens", UriKind.Relative), cancellationToken);
            Check.That(response.StatusCode is HttpStatusCode.OK);
        }
    }

    private static async Task CheckDatabaseAsync(string database, CancellationToken cancellationToken)
    {
        while (await CountAsync("SELECT count(*) FROM silo WHERE Status = 3") != SiloCount)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, cancellationToken);
        }

        Check.That(await CountAsync("SELECT count(*) FROM api_token") == 1);
        Check.That(await CountAsync("SELECT count(*) FROM setting WHERE name = 'cluster-certificate'") == 1);
        Check.That(
            await CountAsync(
                "SELECT max(times) FROM (SELECT count(*) AS times FROM schemaversions GROUP BY scriptname) v"
            ) == 1
        );

        Task<long> CountAsync(string sql) => StoredRows.CountAsync(database, sql, cancellationToken);
    }
}
