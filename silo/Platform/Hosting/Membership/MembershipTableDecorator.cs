namespace Actors.Silo.Hosting;

/// <summary>The base of a membership table that wraps another. It implements the obsolete methods of Orleans.</summary>
internal abstract class MembershipTableDecorator(IMembershipTable inner) : IMembershipTable
{
    private const string UseAsyncMethod = "Use the overload that takes a cancellation token.";

    protected IMembershipTable Inner { get; } = inner;

    public virtual Task InitializeMembershipTableAsync(
        bool tryInitTableVersion,
        CancellationToken cancellationToken = default
    ) => Inner.InitializeMembershipTableAsync(tryInitTableVersion, cancellationToken);

    public abstract Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken = default);

    public abstract Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken = default);

    public Task<bool> InsertRowAsync(
        MembershipEntry entry,
        TableVersion tableVersion,
        CancellationToken cancellationToken = default
    ) =>
        WriteAsync(
            entry,
            tableVersion,
            () => Inner.InsertRowAsync(entry, tableVersion, cancellationToken),
            cancellationToken
        );

    public Task<bool> UpdateRowAsync(
        MembershipEntry entry,
        string etag,
        TableVersion tableVersion,
        CancellationToken cancellationToken = default
    ) =>
        WriteAsync(
            entry,
            tableVersion,
            () => Inner.UpdateRowAsync(entry, etag, tableVersion, cancellationToken),
            cancellationToken
        );

    public Task CleanupDefunctSiloEntriesAsync(
        DateTimeOffset beforeDate,
        CancellationToken cancellationToken = default
    ) => Inner.CleanupDefunctSiloEntriesAsync(beforeDate, cancellationToken);

    [Obsolete(UseAsyncMethod)]
    public Task InitializeMembershipTable(bool tryInitTableVersion) =>
        InitializeMembershipTableAsync(tryInitTableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task<MembershipTableData> ReadAll() => ReadAllAsync();

    [Obsolete(UseAsyncMethod)]
    public async Task<MembershipTableData> ReadRow(SiloAddress key)
    {
        var data = await ReadAllAsync();
        return data.TryGet(key) is { } row ? new(row, data.Version) : new(data.Version);
    }

    [Obsolete(UseAsyncMethod)]
    public Task<bool> InsertRow(MembershipEntry entry, TableVersion tableVersion) =>
        InsertRowAsync(entry, tableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task<bool> UpdateRow(MembershipEntry entry, string etag, TableVersion tableVersion) =>
        UpdateRowAsync(entry, etag, tableVersion);

    [Obsolete(UseAsyncMethod)]
    public Task UpdateIAmAlive(MembershipEntry entry) => UpdateIAmAliveAsync(entry);

    [Obsolete(UseAsyncMethod)]
    public Task CleanupDefunctSiloEntries(DateTimeOffset beforeDate) => CleanupDefunctSiloEntriesAsync(beforeDate);

    [Obsolete(UseAsyncMethod)]
    public Task DeleteMembershipTableEntries(string clusterId) => Inner.DeleteMembershipTableEntriesAsync(clusterId);

    /// <summary>Inserts or updates a row. If the result is false, Orleans reads the table and decides again.</summary>
    /// <param name="version">The version that the table has after the write.</param>
    /// <param name="write">Writes the row to <see cref="Inner"/>.</param>
    protected abstract Task<bool> WriteAsync(
        MembershipEntry entry,
        TableVersion version,
        Func<Task<bool>> write,
        CancellationToken cancellationToken
    );
}
