namespace Actors.Settings;

/// <summary>The connection strings of external databases.</summary>
[PerProcess]
public sealed class ConnectionStringsOptions : ISettings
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
