using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;

namespace Actors.SystemKit;

/// <summary>A proxy server on a free loopback port. It stops when disposed or when the test process exits.</summary>
public sealed class ProxyProcess : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-proxy-").FullName;
    private Process? _shell;

    private ProxyProcess() { }

    public int Port { get; } = LoopbackPorts.Allocate();

    public Uri HttpsAddress => new($"https://127.0.0.1:{Port}");

    /// <summary>Starts nginx with TLS and <c>proxy_pass</c>, and nothing else.</summary>
    public static Task<ProxyProcess> StartDefaultNginxAsync(Uri api, CancellationToken cancellationToken) =>
        StartNginxAsync(
            port =>
                $"server {{ listen 127.0.0.1:{port} ssl; "
                + "ssl_certificate fullchain.pem; ssl_certificate_key privkey.pem; "
                + $"location / {{ proxy_pass http://{api.Authority}; }} }}",
            cancellationToken
        );

    /// <summary>
    /// Starts nginx with the shipped file. Only addresses and folders are replaced. A second API process is listed, but
    /// is down.
    /// </summary>
    public static async Task<ProxyProcess> StartShippedNginxAsync(Uri api, CancellationToken cancellationToken)
    {
        var shipped = await File.ReadAllTextAsync(Repository.PathOf("deploy/nginx/actors.conf"), cancellationToken);
        return await StartNginxAsync(
            port =>
                new StringBuilder(shipped)
                    .Replace("server 127.0.0.1:5080", $"server 127.0.0.5:{port}; server {api.Authority}")
                    .Replace("listen 443", $"listen 127.0.0.1:{port}")
                    .Replace("listen [::]:443", $"listen 127.0.0.2:{port}")
                    .Replace("listen 80", $"listen 127.0.0.3:{port}")
                    .Replace("listen [::]:80", $"listen 127.0.0.4:{port}")
                    .Replace("/etc/ssl/actors/", "")
                    .Replace("/var/log/nginx/", "")
                    .ToString(),
            cancellationToken
        );
    }

    /// <summary>Starts PgBouncer in front of a PostgreSQL server, with additional lines for its settings.</summary>
    public static Task<ProxyProcess> StartPgBouncerAsync(
        int serverPort,
        string settings,
        CancellationToken cancellationToken
    )
    {
        Prerequisites.Require(Prerequisite.PgBouncer);
        var proxy = new ProxyProcess();
        var configuration = $"""
            [databases]
            * = host=127.0.0.1 port={serverPort} user=actors
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {proxy.Port}
            unix_socket_dir =
            auth_type = any
            {settings}
            """;

        // PgBouncer refuses to run as root.
        var user = Environment.IsPrivilegedProcess ? "-u nobody" : "";
        return proxy.StartAsync(configuration, $"/usr/sbin/pgbouncer {user} proxy.conf", cancellationToken);
    }

    /// <summary>Starts the forward proxy Tinyproxy, with additional lines for its settings.</summary>
    public static Task<ProxyProcess> StartTinyproxyAsync(string settings, CancellationToken cancellationToken)
    {
        Prerequisites.Require(Prerequisite.Tinyproxy);
        var proxy = new ProxyProcess();
        var configuration = $"Listen 127.0.0.1\nPort {proxy.Port}\n{settings}\n";
        return proxy.StartAsync(configuration, "tinyproxy -d -c proxy.conf", cancellationToken);
    }

    /// <summary>Creates an HTTP handler that trusts nginx's self-signed certificate.</summary>
    public SocketsHttpHandler CreateTrustingHandler()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPemFile(Path.Combine(_folder, "fullchain.pem"));
        return new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = policy } };
    }

    /// <summary>Returns the logs that the shipped nginx configuration has written so far.</summary>
    public string ReadLogs() => string.Concat(Directory.GetFiles(_folder, "actors.*.log").Select(File.ReadAllText));

    public async ValueTask DisposeAsync()
    {
        if (_shell is not null)
        {
            _shell.StandardInput.Close();
            await _shell.WaitForExitAsync();
            _shell.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private static async Task<ProxyProcess> StartNginxAsync(
        Func<int, string> createSite,
        CancellationToken cancellationToken
    )
    {
        Prerequisites.Require(Prerequisite.Nginx, Prerequisite.Shell);
        var proxy = new ProxyProcess();
        await new Shell(proxy._folder).RunAsync(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost "
                + "-addext subjectAltName=IP:127.0.0.1 -keyout privkey.pem -out fullchain.pem",
            cancellationToken
        );
        var configuration = $$"""
            daemon off; master_process off; pid nginx.pid; events {}
            http {
                access_log off; client_body_temp_path body; proxy_temp_path proxy;
                fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                {{createSite(proxy.Port)}}
            }
            """;
        return await proxy.StartAsync(
            configuration,
            "/usr/sbin/nginx -e stderr -p \"$PWD/\" -c proxy.conf",
            cancellationToken
        );
    }

    private async Task<ProxyProcess> StartAsync(
        string configuration,
        string command,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await File.WriteAllTextAsync(Path.Combine(_folder, "proxy.conf"), configuration, cancellationToken);
            _shell = Process.Start(
                new ProcessStartInfo("sh", ["-c", $"{command} >output 2>&1 & cat >/dev/null; kill $!; wait"])
                {
                    WorkingDirectory = _folder,
                    UseShellExecute = false,
                    RedirectStandardInput = true,
                }
            );
            await new Shell(_folder).RunAsync(
                $"timeout 60 bash -c 'until (: >/dev/tcp/127.0.0.1/{Port}) 2>/dev/null; do sleep 0.05; done' "
                    + "|| { cat output; false; }",
                cancellationToken
            );
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }
}
