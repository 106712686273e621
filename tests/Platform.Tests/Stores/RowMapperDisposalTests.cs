using Microsoft.Data.Sqlite;

namespace Actors.Platform.Tests.Stores;

public sealed class RowMapperDisposalTests
{
    [Fact]
    public async Task QueryRows_DisposesItsCommand()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var connection = new CommandCountingConnection();
        await connection.OpenAsync(cancellation);

        var rows = await connection.QueryRowsAsync<long>("SELECT 7", parameters: null, cancellation);

        Assert.Equal(7, Assert.Single(rows));
        Assert.Equal(0, connection.UndisposedCommandCount);
    }

    private sealed class CommandCountingConnection() : SqliteConnection("Data Source=:memory:")
    {
        public int UndisposedCommandCount { get; private set; }

        public override SqliteCommand CreateCommand()
        {
            var command = base.CreateCommand();
            UndisposedCommandCount++;
            command.Disposed += (_, _) => UndisposedCommandCount--;
            return command;
        }
    }
}
