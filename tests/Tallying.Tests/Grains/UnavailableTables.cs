using System.Data.Common;

namespace Actors.Tallying.Tests.Grains;

/// <summary>A database on which every statement fails.</summary>
internal sealed class UnavailableTables() : Tables(new StorageHealth())
{
    public override bool IsPostgres => false;

    protected override string ProbeSql => "";

    public override string JsonValuesSql(string parameter) => "";

    public override string JsonRowsSql(string parameter, string columns) => "";

    public override string AdvisoryLockSql(AdvisoryLock advisoryLock) => "";

    public override ValueTask<AppendResult> InsertAsync(AppendBatch rows) => throw CreateException();

    protected override ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> read,
        CancellationToken cancellationToken
    ) => throw CreateException();

    protected override ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    ) => throw CreateException();

    private static DependencyUnavailableException CreateException() => new("The database is unavailable.");
}
