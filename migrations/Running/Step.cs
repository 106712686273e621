namespace Actors.Migrations;

/// <summary>One link of the <see cref="Chain"/>.</summary>
/// <param name="Release">The release whose format it leads to.</param>
/// <param name="Name">The name in its attribute, or that of its file without <c>.sql</c>.</param>
internal sealed record Step(Version Release, string Name, Action<StoredData> Run)
{
    private const string PostgresSuffix = ".postgres";
    private const string SqliteSuffix = ".sqlite";

    /// <summary>Its name in the journal.</summary>
    public string Id { get; } = $"{Release}/{Name}";

    /// <summary>The names under which the releases up to 2.3 recorded such a step.</summary>
    public IEnumerable<string> FormerIds =>
        Name.EndsWith(PostgresSuffix, StringComparison.Ordinal)
            ? [$"postgres/{Name[..^PostgresSuffix.Length]}.sql"]
            : [$"tables/{Name}.sql", $"tables/{Name}"];

    public static Step FromScript(Version release, string name, Func<string> readSql) => new(release, name, data =>
        {
            if (!name.EndsWith(data.IsPostgres ? SqliteSuffix : PostgresSuffix, StringComparison.Ordinal))
            {
                data.Execute(readSql());
            }
        });
}
