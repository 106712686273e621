using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Stores;

public sealed class GroupCommitTests : IDisposable
{
    private readonly CachingSqliteConnection _connection = new("Data Source=:memory:");
    private readonly FakeTimeProvider _time = new();
    private readonly GroupCommit _commits;

    public GroupCommitTests()
    {
        _connection.Open();
        _connection.Execute("CREATE TABLE item (name text UNIQUE)");
        _commits = new(_connection, _time);
    }

    private IEnumerable<string> Stored => _connection.Query<string>("SELECT name FROM item ORDER BY rowid");

    public void Dispose() => _connection.Dispose();

    [Fact]
    public async Task Commit_OthersWaiting_TakesThemInOrderUpToAnUrgentOne()
    {
        GroupCommit.PendingWrite[] writes = [Add("c"), Add("withdrawn"), Add("b"), Add("a", isUrgent: true), Add("d")];
        _commits.TryRemove(writes[1]);

        await _commits.CommitAsync(writes[0]);

        Assert.Equal(["c", "b", "a"], Stored);
        Assert.Equal([true, false, true, true, false], writes.Select(write => write.IsCommitted));
    }

    [Fact]
    public async Task Commit_OneOfTheGroupFails_FailsOnlyThatOne()
    {
        GroupCommit.PendingWrite[] writes = [Add("a"), Add("b"), Add("a"), Add("c")];

        await _commits.CommitAsync(writes[0]);
        Assert.False(writes[1].IsCommitted);
        await _commits.CommitAsync(writes[1]);
        await Assert.ThrowsAsync<SqliteException>(() => _commits.CommitAsync(writes[2]));
        await _commits.CommitAsync(writes[3]);

        Assert.Equal(["a", "b", "c"], Stored);
    }

    [Fact]
    public async Task Commit_SlowWrite_TakesNoOthers()
    {
        _time.AutoAdvanceAmount = GroupCommit.MaxAge;
        var slow = Add("a");
        Add("b");

        await _commits.CommitAsync(slow);

        Assert.Equal(["a"], Stored);
    }

    private GroupCommit.PendingWrite Add(string name, bool isUrgent = false)
    {
        var write = new GroupCommit.PendingWrite(connection =>
            connection.ExecuteAsync("INSERT INTO item VALUES (@name)", new { name })
        )
        {
            IsUrgent = isUrgent,
        };
        _commits.Add(write);
        return write;
    }
}
