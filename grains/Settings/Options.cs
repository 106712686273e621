using System.Net;

namespace Actors.Settings;

/// <summary>The connection strings of external databases.</summary>
internal sealed class ConnectionStringsOptions : ISettings
{
    public static string Section => "ConnectionStrings";

    /// <summary>
    /// The cluster's PostgreSQL database (Host=…;Database=…;Username=…;Password=…). Default: none, so the silo runs in
    /// this process.
    /// </summary>
    public string? Actors { get; set; }

    /// <summary>
    /// The Redis server that holds cluster membership. Default: none, so membership is kept in PostgreSQL.
    /// </summary>
    public string? Redis { get; set; }

    public IEnumerable<string> Validate()
    {
        if (Actors is not null && PostgresSetup.Parse(Actors)?.Host is not { Length: > 0 })
        {
            // Do not include the value, which contains the password.
            yield return "ConnectionStrings:Actors is not a valid PostgreSQL connection string. "
                + "Use a value such as Host=db;Database=actors;Username=actors.";
        }

        if (Redis is not null && Actors is null)
        {
            yield return "ConnectionStrings:Redis is set, but there is no ConnectionStrings:Actors. "
                + "Set it to the cluster's database, or remove ConnectionStrings:Redis.";
        }
    }
}

/// <summary>The identity and network settings of a cluster. A standalone process needs none of them.</summary>
internal sealed class ClusterOptions : ISettings
{
    public static string Section => "Cluster";

    /// <summary>Name of the cluster. Default: actors.</summary>
    [
        RegularExpression(
            "^[a-z0-9][a-z0-9-]{0,62}$",
            ErrorMessage = "{0} must be 1 to 63 characters of a-z, 0-9 and -"
        ),
        NotSecret
    ]
    public string Id { get; set; } = "actors";

    /// <summary>
    /// A PEM file with the certificate and private key that the cluster's processes use for mutual TLS, and any
    /// additional certificates to trust. Default: a certificate that is generated once and kept in the shared database.
    /// </summary>
    [NotSecret]
    public string? Certificate { get; set; }

    /// <summary>
    /// The address and port that a silo advertises to other processes. <c>:11111</c> uses the address that this
    /// machine's host name resolves to. Default: a free port that only this machine can reach.
    /// </summary>
    [NotSecret]
    public string? Endpoint { get; set; }

    /// <summary>
    /// The address and port that a silo listens on, if they differ from the advertised ones. Default: Cluster:Endpoint.
    /// </summary>
    [NotSecret]
    public string? Listen { get; set; }

    /// <summary>The gateway port on which API processes connect to a silo. Default: a free port.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    public int? Gateway { get; set; }

    /// <summary>The port on which a silo serves /healthz and /readyz, on all interfaces. Default: none.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    public int? HealthPort { get; set; }

    /// <summary>
    /// Whether the silo runs in a Kubernetes pod and marks silos as dead when their pods are gone. Default: false.
    /// </summary>
    public bool Kubernetes { get; set; }

    public IEnumerable<string> Validate()
    {
        if (Endpoint is not null && !IsEndpoint(Endpoint))
        {
            yield return $"Cluster:Endpoint is '{Endpoint}', but must be an address and a port such as 10.0.0.7:11111.";
        }

        if (Listen is not null && !IPEndPoint.TryParse(Listen, out _))
        {
            yield return $"Cluster:Listen is '{Listen}', "
                + "but must be an address of this machine and a port such as 0.0.0.0:11111.";
        }

        if (Kubernetes && Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is null)
        {
            yield return "Cluster:Kubernetes is set, but this process does not run in a pod. Remove the setting.";
        }
    }

    private static bool IsEndpoint(string text) =>
        (IPEndPoint.TryParse(text, out var endpoint) && endpoint.Port != 0)
        || (
            text.Split(':') is [var host, var port]
            && (host.Length == 0 || Uri.CheckHostName(host) == UriHostNameType.Dns)
            && ushort.TryParse(port, out var number)
            && number != 0
        );
}

/// <summary>The location of persistent data on this machine.</summary>
internal sealed class DataOptions : ISettings
{
    public static string Section => "Data";

    /// <summary>Folder of the embedded database, uploaded files and keys. Default: ./data.</summary>
    [NotSecret]
    public string Path { get; set; } = "./data";

    public string FullPath => System.IO.Path.GetFullPath(Path);

    public IEnumerable<string> Validate() =>
        Path.Contains('\0', StringComparison.Ordinal) ? ["Data:Path is not a path."] : [];
}

/// <summary>The OTLP export of traces and metrics. The standard OTEL_EXPORTER_OTLP_ variables also work.</summary>
internal sealed class OtlpOptions : ISettings
{
    public static string Section => "Otlp";

    /// <summary>The collector's URL, such as http://localhost:4317. Default: none, so nothing is exported.</summary>
    public Uri? Endpoint { get; set; }

    /// <summary>The transport protocol, grpc or httpprotobuf. Default: grpc.</summary>
    public OtlpProtocol Protocol { get; set; }

    /// <summary>Headers to send to the collector, as comma-separated <c>name=value</c> pairs. Default: none.</summary>
    public string? Headers { get; set; }

    /// <summary>The fraction of requests that are traced, from 0 to 1. Default: 1.</summary>
    [Range(0.0, 1.0, ErrorMessage = "{0} must be from {1} to {2}")]
    public double TraceRatio { get; set; } = 1;
}

/// <summary>The Prometheus scrape endpoint of this process.</summary>
internal sealed class PrometheusOptions : ISettings
{
    public static string Section => "Prometheus";

    /// <summary>The address and port that serve /metrics, without authentication. Default: none.</summary>
    [NotSecret]
    public string? Listen { get; set; }

    public IEnumerable<string> Validate()
    {
        var isValid = Listen is null || (IPEndPoint.TryParse(Listen, out var endpoint) && endpoint.Port != 0);
        if (!isValid)
        {
            yield return $"Prometheus:Listen is '{Listen}', "
                + "but must be an address of this machine and a port such as 127.0.0.1:9464.";
        }
    }
}

/// <summary>The transport protocol of the OTLP exporter.</summary>
public enum OtlpProtocol
{
    Grpc,
    HttpProtobuf,
}

/// <summary>The organisation's public URL and time zone.</summary>
internal sealed class PublicOptions : ISettings
{
    public static string Section => "Public";

    /// <summary>
    /// The base URL of all links, including those in emails and QR codes. Default: the origin of the current request.
    /// </summary>
    [NotSecret]
    public Uri? Url { get; set; }

    /// <summary>
    /// The IANA time zone for calendar dates, schedules, emails and times without an offset. Default: Europe/Paris.
    /// </summary>
    [AlternativeNames("Permits:TimeZone", "Bbb:TimeZone"), NotSecret]
    public string TimeZone { get; set; } = "Europe/Paris";

    internal TimeZoneInfo Zone => TimeZones.Find(TimeZone);

    public IEnumerable<string> Validate()
    {
        if (
            Url is not null
            && (Url.Query.Length > 0 || Url.Fragment.Length > 0 || Url.UserInfo.Length > 0 || Url.AbsolutePath != "/")
        )
        {
            yield return "Public:Url must be a scheme and a host only, such as https://actors.example.org.";
        }

        if (!TimeZones.TryFind(TimeZone, out _))
        {
            yield return $"Public:TimeZone is '{TimeZone}', but that time zone was not found on this machine. "
                + "Use an IANA name such as Europe/Paris.";
        }
    }
}
