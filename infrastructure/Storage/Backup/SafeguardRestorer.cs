using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Carries revocations, deactivations and longer retention periods over to the restored data.</summary>
/// <remarks>
/// Nothing that grants access or deletes data is carried over, because such a change may be the reason for the restore.
/// </remarks>
internal sealed class SafeguardRestorer(IReadOnlyDictionary<string, TimeSpan> defaultPeriods)
{
    private List<EndRow> _tokens = [];
    private List<EndRow> _accounts = [];
    private Dictionary<string, TimeSpan>? _periods;

    /// <summary>Null unless the replaced database was readable and belonged to the same installation.</summary>
    public KeptSafeguards? Summary { get; private set; }

    public void ReadFrom(DbConnection replaced)
    {
        _tokens =
        [
            .. replaced.Query<EndRow>("SELECT id, revoked_at AS at FROM api_token WHERE revoked_at IS NOT NULL"),
        ];
        _accounts =
        [
            .. replaced.Query<EndRow>(
                "SELECT id, deactivated_at AS at FROM staff_account WHERE deactivated_at IS NOT NULL"
            ),
        ];
        _periods = ReadPeriods(replaced);
    }

    public void ApplyTo(SqliteConnection copy)
    {
        if (_periods is null)
        {
            return;
        }

        var tokens = copy.Execute(
            "UPDATE api_token SET revoked_at = @At, signing_secret = NULL WHERE id = @Id AND revoked_at IS NULL",
            _tokens
        );
        var accounts = copy.Execute(
            "UPDATE staff_account SET deactivated_at = @At WHERE id = @Id AND deactivated_at IS NULL",
            _accounts
        );
        var restored = ReadPeriods(copy);
        var longer = _periods.Where(period => restored.TryGetValue(period.Key, out var old) && period.Value > old);
        var periods = copy.Execute(
            "INSERT OR REPLACE INTO retention_period (rule, days) VALUES (@Rule, @Days)",
            longer.Select(period => new { Rule = period.Key, period.Value.Days }).ToList()
        );
        Summary = new(tokens, accounts, periods);
    }

    private Dictionary<string, TimeSpan> ReadPeriods(DbConnection connection)
    {
        var periods = new Dictionary<string, TimeSpan>(defaultPeriods, StringComparer.Ordinal);
        foreach (var (rule, days) in connection.Query<(string, int)>("SELECT rule, days FROM retention_period"))
        {
            periods[rule] = TimeSpan.FromDays(days);
        }

        return periods;
    }

    private sealed record EndRow(string Id, long At);
}
