namespace Actors.Printing.Tests.Grains;

public sealed class MemberUndoTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Undo_AWriteFailsAndTheSiloCrashes_FinishesByItself()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var imports = cluster.Services.GetRequiredService<MemberImportStore>();
        var import = await imports.ImportAsync(MemberLists.CreateRows(450, number => number));
        await ExecuteAsync(
            """
            CREATE TRIGGER outage BEFORE DELETE ON print_member WHEN old.union_number = '300'
            BEGIN SELECT RAISE(ABORT, 'outage'); END
            """
        );

        var undo = cluster.Grains.GetMemberUndoGrain(import);
        await undo.StartAsync(total: 450);
        await Poll.UntilAsync(
            async () => await undo.GetProgressAsync() is { Status: WorkStatus.Retrying },
            Cancellation
        );
        Assert.Equal(new(WorkStatus.Retrying, Processed: 200, Total: 450), await undo.GetProgressAsync());
        Assert.Equal(250, await CountMembersAsync());

        // Do not call the grain after the restart, so that only its reminder can resume the work.
        await cluster.RestartAsync(graceful: false);
        await ExecuteAsync("DROP TRIGGER outage");
        await cluster.AdvanceUntilAsync(
            async () => await CountMembersAsync() == 0,
            TimeSpan.FromSeconds(10),
            Cancellation
        );

        ValueTask<int> ExecuteAsync(string sql) =>
            cluster.Services.GetRequiredService<Tables>().WriteAsync(sql, parameters: null, Cancellation);

        async Task<int> CountMembersAsync() =>
            (await cluster.Services.GetRequiredService<MemberDirectory>().ListAllAsync(Cancellation)).Count;
    }
}
