using System.Net.Http.Headers;
using Actors.Api.Https;
using Actors.Http;

namespace Actors.Api.Cli;

/// <summary>
/// Writes and reads server.json in the data folder, through which CLI commands connect to the running API process. The
/// file holds that process's addresses and its <see cref="LocalAdminToken"/>.
/// </summary>
public sealed class RunningServerFile(DataOptions data, LocalAdminToken key)
{
    private const string FileName = "server.json";
    private static readonly TimeSpan s_requestTimeout = TimeSpan.FromSeconds(10);
    private bool _isWritten;

    public void Write(IReadOnlyList<string> addresses, string publicUrl)
    {
        if (addresses.Count > 0)
        {
            _isWritten = true;
            OwnerOnlyFile.Write(
                GetFilePath(data),
                JsonSerializer.SerializeToUtf8Bytes(new ServerFile(addresses, publicUrl, key.Secret))
            );
        }
    }

    /// <summary>
    /// Deletes server.json if this process wrote it. Otherwise the file belongs to another process that is using the
    /// data folder.
    /// </summary>
    public void Delete()
    {
        if (_isWritten)
        {
            File.Delete(GetFilePath(data));
        }
    }

    /// <summary>Connects to the API process that uses this data folder. Returns null if none is running.</summary>
    public static async Task<ServerConnection?> TryConnectAsync(DataOptions data, CancellationToken cancellationToken)
    {
        if (!File.Exists(GetFilePath(data)))
        {
            return null;
        }

        var json = await File.ReadAllBytesAsync(GetFilePath(data), cancellationToken);
        var content = JsonSerializer.Deserialize<ServerFile>(json);
        if (content is null)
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
                // The file may be left over from an earlier run, and another program may now use the port. Check that
                // the file's admin token is accepted.
                using var response = await client.GetAsync(new Uri("/api/tokens", UriKind.Relative), cancellationToken);
                if (response.IsSuccessStatusCode)
                {
                    return new ServerConnection(client, content.PublicUrl);
                }
            }
            catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
            {
                // This address does not respond. Try the next one.
            }

            client.Dispose();
        }

        return null;
    }

    private static HttpClient CreateClient(DataOptions data, string address, string secret)
    {
        var authority = LocalAuthority.FromDataFolder(data, TimeProvider.System).CertificatePath;
        // The API process runs on this machine, and a proxy must not see its secret.
        var handler = OutboundConnections.CreateDirect(authority).CreateHandler();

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
            Timeout = s_requestTimeout,
        };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            TokenAuthenticationHandler.SchemeName,
            secret
        );
        return client;
    }

    private static string GetFilePath(DataOptions data) => Path.Combine(data.FullPath, FileName);

    private sealed record ServerFile(IReadOnlyList<string> Addresses, string PublicUrl, string Key);
}
