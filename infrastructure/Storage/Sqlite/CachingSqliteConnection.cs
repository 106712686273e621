using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>A connection that keeps its prepared statements. Like any connection, it serves one caller at a time.</summary>
/// <remarks>
/// Dapper creates a command for each query, and the driver parses and plans the SQL for each command. For a lookup by
/// key, that costs more than the lookup.
/// </remarks>
internal sealed class CachingSqliteConnection(string connectionString)
    : SqliteConnection(new SqliteConnectionStringBuilder(connectionString) { Pooling = false }.ToString())
{
    private const int MaxCommands = 64;

    /// <summary>A statement holds a copy of its last values, so it is not kept after a larger one.</summary>
    private const int MaxValueLength = 8_192;

    /// <summary>The commands by their SQL, least recently used first. Closing the connection disposes them.</summary>
    private readonly OrderedDictionary<string, SqliteCommand> _idle = new(StringComparer.Ordinal);

    protected override DbCommand CreateDbCommand() => new BorrowedCommand(this);

    private SqliteCommand Borrow(string sql)
    {
        var command = _idle.Remove(sql, out var prepared) ? prepared : CreateCommand();
        command.Transaction = Transaction;
        return command;
    }

    private void Return(SqliteCommand command, bool isReusable)
    {
        command.Parameters.Clear();
        if (!isReusable || !_idle.TryAdd(command.CommandText, command))
        {
            command.Dispose();
        }
        else if (_idle.Count > MaxCommands)
        {
            _idle.GetAt(0).Value.Dispose();
            _idle.RemoveAt(0);
        }
    }

    /// <summary>Borrows the connection's command when its SQL is set, and returns it when it is disposed.</summary>
    private sealed class BorrowedCommand(CachingSqliteConnection owner) : DbCommand
    {
        private SqliteCommand? _command;
        private bool _isReusable;

        [AllowNull]
        public override string CommandText
        {
            get => Command.CommandText;
            set
            {
                _command ??= owner.Borrow(value ?? "");
                _command.CommandText = value;
            }
        }

        public override int CommandTimeout { get; set; }

        public override CommandType CommandType { get; set; }

        public override bool DesignTimeVisible { get; set; }

        public override UpdateRowSource UpdatedRowSource { get; set; }

        protected override DbConnection? DbConnection { get; set; } = owner;

        protected override DbTransaction? DbTransaction { get; set; }

        protected override DbParameterCollection DbParameterCollection => Command.Parameters;

        private SqliteCommand Command => _command ?? throw new InvalidOperationException("Set the SQL first.");

        public override void Cancel() => Command.Cancel();

        public override void Prepare() => Command.Prepare();

        public override int ExecuteNonQuery() => MarkSucceeded(Command.ExecuteNonQuery());

        public override object? ExecuteScalar() => MarkSucceeded(Command.ExecuteScalar());

        protected override DbDataReader ExecuteDbDataReader(CommandBehavior behavior) =>
            MarkSucceeded(Command.ExecuteReader(behavior));

        protected override DbParameter CreateDbParameter() => Command.CreateParameter();

        protected override void Dispose(bool disposing)
        {
            if (disposing && _command is not null)
            {
                owner.Return(_command, _isReusable);
                _command = null;
            }

            base.Dispose(disposing);
        }

        /// <remarks>The values are checked here, because Dapper clears them before it disposes a command.</remarks>
        private T MarkSucceeded<T>(T result)
        {
            _isReusable = !Command
                .Parameters.Cast<SqliteParameter>()
                .Any(parameter =>
                    parameter.Value is string { Length: > MaxValueLength } or byte[] { Length: > MaxValueLength }
                );
            return result;
        }
    }
}
