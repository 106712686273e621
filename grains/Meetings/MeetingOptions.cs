using System.Text.RegularExpressions;

namespace Actors.Meetings;

/// <summary>The BigBlueButton servers and how meetings behave.</summary>
internal sealed partial class MeetingOptions : ISettings
{
    public static string Section => "Bbb";

    /// <summary>The servers by their names. A name that is in no pool is a slug of its own.</summary>
    public IReadOnlyDictionary<string, BbbServerOptions> Servers { get; set; } =
        new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal);

    /// <summary>Several servers behind one slug, by their names.</summary>
    [NotSecret]
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Pools { get; set; } =
        new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);

    /// <summary>The longest wait for one answer of a server. Default: 00:00:04.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:00:30", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(4);

    /// <summary>How long one request tries to reach a server before it is told to come again. Default: 00:00:09.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(9);

    /// <summary>How often a server is asked for its meetings while somebody looks or talks. Default: 00:00:03.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:10:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>How often it is asked otherwise. Default: 00:00:30.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan IdlePollInterval { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a server of a pool may be silent before its meetings move to another one. Default: 00:00:02.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan MoveAfter { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a meeting is kept after it was made or last used. Default: 365 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepFor { get; set; } = TimeSpan.FromDays(365);

    /// <summary>Personal links of one meeting at most; revoked ones make room. Default: 200.</summary>
    [Range(0, 2_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int MaxLinks { get; set; } = 200;

    /// <summary>How long before a meeting the users of personal links are reminded by a notification; 00:00:00 for never. Default: 15 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "7.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan RemindBefore { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>Whether there is a simulated server of the name demo for those who try. Default: while this process is alone and no server is named.</summary>
    public bool? Demo { get; set; }

    /// <summary>The names of the servers behind a slug; none when it is unknown.</summary>
    public IReadOnlyList<string> ServersOf(string slug) =>
        Pools.TryGetValue(slug, out var pool) ? pool
        : Servers.ContainsKey(slug) ? [slug]
        : [];

    public static bool IsSlug(string name) => Slug().IsMatch(name);

    public IEnumerable<string> Problems()
    {
        foreach (var name in Servers.Keys.Concat(Pools.Keys).Where(name => !IsSlug(name)))
        {
            yield return $"'{name}' in Bbb:Servers or Bbb:Pools is no part of an address: letters, digits, - and _, 50 at most.";
        }

        foreach (var (name, server) in Servers)
        {
            if (server.Url is null || server.Secret is null)
            {
                yield return $"Bbb:Servers:{name} needs both Url and Secret.";
            }
        }

        foreach (var (slug, names) in Pools)
        {
            if (names.FirstOrDefault(name => !Servers.ContainsKey(name)) is { } unknown)
            {
                yield return $"Bbb:Pools:{slug} names the server {unknown}, which is not in Bbb:Servers.";
            }
        }
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_-]{0,49}\z", RegexOptions.NonBacktracking)]
    private static partial Regex Slug();
}

/// <summary>A BigBlueButton server.</summary>
internal sealed class BbbServerOptions
{
    /// <summary>Its address, usually ending with /bigbluebutton/.</summary>
    [Required, NotSecret]
    public Uri? Url { get; set; }

    /// <summary>The secret that it shares with us (bbb-conf --secret).</summary>
    [Required]
    public string? Secret { get; set; }

    /// <summary>The secret before, while the two are being changed: whichever the server knows is used.</summary>
    public string? PreviousSecret { get; set; }

    /// <summary>sha1, sha256, sha384 or sha512. Default: sha256.</summary>
    public BbbAlgorithm Algorithm { get; set; } = BbbAlgorithm.Sha256;

    /// <summary>How much it carries compared with others of its pool; 0 takes no new conferences. Default: 1.</summary>
    [Range(0.0, 1_000.0)]
    public double Weight { get; set; } = 1;
}

/// <summary>How calls are signed. Numbers are stored: never reorder.</summary>
public enum BbbAlgorithm
{
    Sha1,
    Sha256,
    Sha384,
    Sha512,
}
