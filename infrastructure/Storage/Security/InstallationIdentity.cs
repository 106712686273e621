using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>Tells one installation's data from another's, in databases, backups and lists of erasures.</summary>
/// <remarks>
/// An installation creates an API token with a random ID at its first start, and never deletes any. Two databases are
/// therefore of one installation if they share a token. Unlike a stored ID, this also holds for older backups.
/// </remarks>
public sealed class InstallationIdentity
{
    private readonly List<TokenRow> _tokens;

    private InstallationIdentity(IEnumerable<TokenRow> tokens) => _tokens = [.. tokens];

    /// <summary>Whether the database has never been served, so that it belongs to no installation yet.</summary>
    public bool IsBlank => _tokens.Count == 0;

    /// <summary>The ID of the first token, which names the installation in a list of erasures.</summary>
    public string? Reference => _tokens.FirstOrDefault()?.Id;

    /// <summary>Six hexadecimal digits that name the installation in the file name of a backup.</summary>
    internal string Mark => GetMark(_tokens.FirstOrDefault());

    /// <summary>When the first token was created, in the ticks of a column.</summary>
    internal long InstalledAt => _tokens[0].CreatedAt;

    public static async Task<InstallationIdentity> ReadAsync(Tables tables, CancellationToken cancellationToken) =>
        new(await tables.ListAsync<TokenRow>(GetTokensSql(""), parameters: null, cancellationToken));

    /// <param name="schema">The name under which the database is attached, with its dot, or nothing.</param>
    internal static InstallationIdentity Read(DbConnection connection, string schema = "") =>
        new(connection.Query<(string Id, long At)>(GetTokensSql(schema)).Select(row => new TokenRow(row.Id, row.At)));

    /// <summary>Reads a database that may be damaged or missing. Returns null if no token can be read.</summary>
    internal static InstallationIdentity? TryRead(ReplacedDatabase database)
    {
        // The first query reads the table, and the second only its index. Damage rarely hits both.
        List<TokenRow> tokens = [];
        var isComplete =
            database.TryRead("api_token", "SELECT * FROM api_token", parameters: null, Add)
            || database.TryRead("api_token", "SELECT id FROM api_token ORDER BY id", parameters: null, Add);
        var ordered = tokens.OrderBy(token => token.CreatedAt).ThenBy(token => token.Id, StringComparer.Ordinal);
        return isComplete || tokens.Count > 0 ? new(ordered) : null;

        void Add(IDictionary<string, object?> row)
        {
            if (row["id"] is string id)
            {
                tokens.Add(
                    new(id, row.TryGetValue("created_at", out var at) && at is long ticks ? ticks : long.MaxValue)
                );
            }
        }
    }

    public bool IsSameAs(InstallationIdentity other) =>
        _tokens.Select(token => token.Id).Intersect(other._tokens.Select(token => token.Id)).Any();

    /// <summary>Returns whether a <see cref="Reference"/> or a <see cref="Mark"/> names this installation.</summary>
    /// <remarks>
    /// Every token counts, because one that was created under a wrong clock can have become the first.
    /// </remarks>
    internal bool IsNamedBy(string name) =>
        name == Mark || _tokens.Exists(token => token.Id == name || GetMark(token) == name);

    private static string GetTokensSql(string schema) =>
        $"SELECT id, created_at FROM {schema}api_token ORDER BY created_at, id";

    private static string GetMark(TokenRow? token)
    {
        var text = token is null ? "" : string.Create(CultureInfo.InvariantCulture, $"{token.Id}{token.CreatedAt}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 3);
    }

    private sealed record TokenRow(string Id, long CreatedAt);
}
