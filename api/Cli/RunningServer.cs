using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using Actors.Api.Https;

namespace Actors.Api.Cli;

/// <summary>The file by which commands find the server that runs on a data folder: its addresses and the key of this run.</summary>
internal sealed class RunningServer(DataOptions data, MachineKey key)
{
    private const string FileName = "server.json";
    private static readonly TimeSpan s_answerTime = TimeSpan.FromSeconds(10);
    private bool _written;

    public void Write(IReadOnlyList<string> addresses, string publicUrl)
    {
        if (addresses.Count > 0)
        {
            _written = true;
            OwnerFile.Write(
                PathIn(data),
                JsonSerializer.SerializeToUtf8Bytes(new Content(addresses, publicUrl, key.Secret))
            );
        }
    }

    /// <summary>Takes the file away; one of another server, whose folder this one could not have, stays.</summary>
    public void Delete()
    {
        if (_written)
        {
            File.Delete(PathIn(data));
        }
    }

    /// <summary>A connection to the server that runs on this folder, or null when none does.</summary>
    public static async Task<ServerConnection?> FindAsync(DataOptions data, CancellationToken cancellationToken)
    {
        if (
            !File.Exists(PathIn(data))
            || JsonSerializer.Deserialize<Content>(await File.ReadAllBytesAsync(PathIn(data), cancellationToken))
                is not { } content
        )
        {
            return null;
        }

        foreach (
            var address in content.Addresses.OrderBy(address => address.StartsWith("https", StringComparison.Ordinal))
        )
        {
            var client = CreateClient(data, address, content.Key);
            try
            {
                // an ended run leaves its file behind, and its port may be another program's by now: only our key proves it is ours
                using var answer = await client.GetAsync(new Uri("/api/tokens", UriKind.Relative), cancellationToken);
                if (answer.IsSuccessStatusCode)
                {
                    return new ServerConnection(client, content.PublicUrl);
                }
            }
            catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
            {
                // nobody there: the next address, or no server
            }

            client.Dispose();
        }

        return null;
    }

    private static HttpClient CreateClient(DataOptions data, string address, string secret)
    {
        var handler = new SocketsHttpHandler();
        if (LocalAuthority.In(data, TimeProvider.System).CertificatePath is var authority && File.Exists(authority))
        {
            handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                CustomTrustStore = { X509CertificateLoader.LoadCertificateFromFile(authority) },
                RevocationMode = X509RevocationMode.NoCheck,
            };
        }

        var binding = BindingAddress.Parse(address);
        var host = binding.Host switch
        {
            "*" or "+" or "0.0.0.0" => "127.0.0.1",
            "[::]" => "localhost",
            var name => name,
        };
        var client = new HttpClient(handler)
        {
            BaseAddress = new Uri($"{binding.Scheme}://{host}:{binding.Port}"),
            Timeout = s_answerTime,
        };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            TokenAuthenticationHandler.SchemeName,
            secret
        );
        return client;
    }

    private static string PathIn(DataOptions data) => Path.Combine(data.FullPath, FileName);

    private sealed record Content(IReadOnlyList<string> Addresses, string PublicUrl, string Key);
}

/// <summary>A way to the server that runs on a data folder, with every right.</summary>
/// <param name="PublicUrl">The address for links, without a slash at its end.</param>
internal sealed record ServerConnection(HttpClient Client, string PublicUrl) : IDisposable
{
    public void Dispose() => Client.Dispose();
}
