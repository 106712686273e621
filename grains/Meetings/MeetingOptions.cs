using System.Text.RegularExpressions;

namespace Actors.Meetings;

/// <summary>Settings for meetings and BigBlueButton servers.</summary>
public sealed partial class MeetingOptions : ISettings
{
    public static string Section => "Bbb";

    /// <summary>The BigBlueButton servers, by name. A server's name can also be used as a slug in URLs.</summary>
    public IReadOnlyDictionary<string, BbbServerOptions> Servers { get; set; } =
        new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal);

    /// <summary>Pools of BigBlueButton servers. Each entry maps a slug to a list of server names.</summary>
    [NotSecret]
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Pools { get; set; } =
        new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);

    /// <summary>The timeout for one request to a BigBlueButton server. Default: 00:00:04.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:00:30", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(4);

    /// <summary>
    /// How long a create or join request keeps retrying when BigBlueButton is unreachable. With the default <see
    /// cref="Timeout"/>, this leaves time to try another server of the pool.
    /// </summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan RetryTimeout { get; internal set; } = TimeSpan.FromSeconds(9);

    /// <summary>How often a BigBlueButton server is polled while it is in use. Default: 00:00:03.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:10:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long a BigBlueButton server can be unreachable before its meetings move to another server in the pool.
    /// Default: 00:00:02.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan MoveAfter { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a meeting is kept after it was closed, or else after its last planned date and its last use. If set, it
    /// overrides the period chosen in the console. Default: 365 days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepFor { get; set; } = TimeSpan.FromDays(365);

    /// <summary>The maximum number of personal links per meeting, not counting revoked ones. Default: 200.</summary>
    [Range(0, 2_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int MaxLinks { get; set; } = 200;

    /// <summary>
    /// Users with a personal link get a push reminder this long before the meeting starts. 00:00:00 disables it and
    /// the push of the day before. Default: 15 minutes.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "7.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan RemindBefore { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Returns the server names that a slug stands for: all servers of a pool, or a single server. Returns an empty
    /// list if the slug is unknown.
    /// </summary>
    public IReadOnlyList<string> GetServerNames(string slug)
    {
        if (Pools.TryGetValue(slug, out var pool))
        {
            return pool;
        }

        return Servers.ContainsKey(slug) ? [slug] : [];
    }

    public static bool IsSlug(string name) => SlugRegex().IsMatch(name);

    public IEnumerable<string> Validate()
    {
        foreach (var name in Servers.Keys.Concat(Pools.Keys).Where(name => !IsSlug(name)))
        {
            yield return $"'{name}' in Bbb:Servers or Bbb:Pools is not a valid name. "
                + "Use up to 50 letters, digits, - and _, starting with a letter or digit.";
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
    private static partial Regex SlugRegex();
}
