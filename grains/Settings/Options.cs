using System.Net;

namespace Actors.Settings;

/// <summary>Databases outside this process.</summary>
internal sealed class ConnectionStringsOptions : ISettings
{
    public static string Section => "ConnectionStrings";

    /// <summary>PostgreSQL of a cluster (Host=…;Database=…;Username=…;Password=…). Default: none, the silo runs in this process.</summary>
    public string? Actors { get; set; }

    /// <summary>Redis in which the processes of a cluster find each other. Default: none, they do so in its database.</summary>
    public string? Redis { get; set; }

    public IEnumerable<string> Problems()
    {
        if (Actors is not null && PostgresSetup.Parse(Actors)?.Host is not { Length: > 0 })
        {
            // the text itself holds the password
            yield return "ConnectionStrings:Actors is not a connection string of PostgreSQL such as Host=db;Database=actors;Username=actors.";
        }

        if (Redis is not null && Actors is null)
        {
            yield return "ConnectionStrings:Redis is set, but there is no ConnectionStrings:Actors, the database of the cluster.";
        }
    }
}

/// <summary>How the processes of a cluster know each other; a single process may leave all of it out.</summary>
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
    /// PEM file with the certificate that the processes of the cluster show each other, its private key, and the certificates
    /// that are accepted beside it. Default: one that is made once and kept in the shared database.
    /// </summary>
    [NotSecret]
    public string? Certificate { get; set; }

    /// <summary>
    /// Address and port that other processes reach a silo at; <c>:11111</c> takes the address of this machine's name.
    /// Default: this machine alone, a free port.
    /// </summary>
    [NotSecret]
    public string? Endpoint { get; set; }

    /// <summary>Address and port that a silo listens on, where that differs. Default: those of Cluster:Endpoint.</summary>
    [NotSecret]
    public string? Listen { get; set; }

    /// <summary>Port at which servers reach a silo, beside that of Cluster:Endpoint. Default: a free one.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    public int? Gateway { get; set; }

    /// <summary>Port at which a silo answers /healthz and /readyz, on every address. Default: none.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    public int? HealthPort { get; set; }

    /// <summary>Whether a silo runs in a pod, and declares silos dead whose pods are gone. Default: false.</summary>
    public bool Kubernetes { get; set; }

    public IEnumerable<string> Problems()
    {
        if (Endpoint is not null && !IsEndpoint(Endpoint))
        {
            yield return $"Cluster:Endpoint is '{Endpoint}', but must be an address and a port such as 10.0.0.7:11111.";
        }

        if (Listen is not null && !IPEndPoint.TryParse(Listen, out _))
        {
            yield return $"Cluster:Listen is '{Listen}', but must be an address of this machine and a port such as 0.0.0.0:11111.";
        }

        if (Kubernetes && Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is null)
        {
            yield return "Cluster:Kubernetes is set, but this process does not run in a pod: leave it out.";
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

/// <summary>Where this machine keeps what must last.</summary>
internal sealed class DataOptions : ISettings
{
    public static string Section => "Data";

    /// <summary>Folder of the embedded database, uploaded files and keys. Default: ./data.</summary>
    [NotSecret]
    public string Path { get; set; } = "./data";

    public string FullPath => System.IO.Path.GetFullPath(Path);

    public IEnumerable<string> Problems() =>
        Path.Contains('\0', StringComparison.Ordinal) ? ["Data:Path is not a path."] : [];
}

/// <summary>Where traces and metrics go; the standard OTEL_EXPORTER_OTLP_ variables work too.</summary>
internal sealed class OtlpOptions : ISettings
{
    public static string Section => "Otlp";

    /// <summary>The collector, such as http://localhost:4317. Default: none, nothing is exported.</summary>
    public Uri? Endpoint { get; set; }

    /// <summary>grpc or httpprotobuf. Default: grpc.</summary>
    public OtlpProtocol Protocol { get; set; }

    /// <summary>Headers for the collector, <c>name=value</c> with commas. Default: none.</summary>
    public string? Headers { get; set; }

    /// <summary>The share of requests that are traced. Default: 1, all.</summary>
    [Range(0.0, 1.0, ErrorMessage = "{0} must be from {1} to {2}")]
    public double TraceRatio { get; set; } = 1;
}

/// <summary>Where Prometheus fetches the metrics of this process.</summary>
internal sealed class PrometheusOptions : ISettings
{
    public static string Section => "Prometheus";

    /// <summary>Address and port of /metrics, which asks for no token. Default: none.</summary>
    [NotSecret]
    public string? Listen { get; set; }

    public IEnumerable<string> Problems() =>
        Listen is null || (IPEndPoint.TryParse(Listen, out var endpoint) && endpoint.Port != 0)
            ? []
            :
            [
                $"Prometheus:Listen is '{Listen}', but must be an address of this machine and a port such as 127.0.0.1:9464.",
            ];
}

/// <summary>How telemetry travels.</summary>
public enum OtlpProtocol
{
    Grpc,
    HttpProtobuf,
}

/// <summary>Where the organisation is, on the web and on the globe.</summary>
internal sealed class PublicOptions : ISettings
{
    public static string Section => "Public";

    /// <summary>The address in every link, mail and QR code. Default: the request's own.</summary>
    [NotSecret]
    public Uri? Url { get; set; }

    /// <summary>The zone of times without an offset, of days, months, schedules and mails: an IANA name. Default: Europe/Paris.</summary>
    [AlsoNamed("Permits:TimeZone", "Bbb:TimeZone"), NotSecret]
    public string TimeZone { get; set; } = "Europe/Paris";

    internal TimeZoneInfo Zone => TimeZones.Find(TimeZone);

    public IEnumerable<string> Problems()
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
            yield return $"Public:TimeZone is '{TimeZone}', but this machine knows no such time zone; a name is Europe/Paris.";
        }
    }
}
