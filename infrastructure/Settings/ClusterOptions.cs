using System.Net;

namespace Actors.Settings;

/// <summary>The identity and network settings of a cluster. A standalone process needs none of them.</summary>
public sealed class ClusterOptions : ISettings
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
    [PerProcess]
    public string? Certificate { get; set; }

    /// <summary>
    /// The address and port at which other processes reach this silo. A port alone, such as <c>:11111</c>, uses the IP
    /// address of this machine's host name. Default: a free port that only this machine can reach.
    /// </summary>
    [NotSecret]
    [PerProcess]
    public string? Endpoint { get; set; }

    /// <summary>
    /// The address and port that a silo listens on, if they differ from Cluster:Endpoint, for example behind NAT.
    /// Default: Cluster:Endpoint.
    /// </summary>
    [NotSecret]
    [PerProcess]
    public string? Listen { get; set; }

    /// <summary>The gateway port on which API processes connect to a silo. Default: a free port.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    [PerProcess]
    public int? Gateway { get; set; }

    /// <summary>The port on which a silo serves /healthz and /readyz, on all interfaces. Default: none.</summary>
    [Range(1, IPEndPoint.MaxPort, ErrorMessage = "{0} must be a port from {1} to {2}")]
    [PerProcess]
    public int? HealthPort { get; set; }

    /// <summary>
    /// Whether the silo runs in a Kubernetes pod and marks silos as dead when their pods are gone. Default: false.
    /// </summary>
    [PerProcess]
    public bool Kubernetes { get; set; }

    /// <summary>
    /// How often silos probe each other. A killed silo is evicted after two missed probes. Default: 00:00:00.5.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00", ErrorMessage = "{0} must be {1} to {2}")]
    [PerProcess]
    public TimeSpan ProbeInterval { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long a silo may be frozen, cut off from the other silos, or the only one without the database, before the
    /// others take over its work. Default: 00:00:04.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:02", "00:10:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan FailureTimeout { get; set; } = TimeSpan.FromSeconds(4);

    public IEnumerable<string> Validate()
    {
        if (FailureTimeout < 2 * ProbeInterval)
        {
            yield return "Cluster:FailureTimeout must be at least twice as long as Cluster:ProbeInterval.";
        }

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
