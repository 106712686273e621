using Actors.Privacy;

namespace Actors.Printing.Tests.Grains;

/// <summary>Tests that erasure and retention remove a member's data from grains as well as from tables.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class MemberErasureTests(SharedCluster shared)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Erase_MemberWhoLeftTheList_IsFoundAndLeavesNoFileOrJob()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var world = await PrintWorld.CreateAsync(cluster, new GrainFaults());
        var memberId = $"{world.MemberId}";
        var handler = GetHandler(world);
        var earlier = world.CreatePrintRequest();
        await world.PrintByPinAsync(world.TerminalId);
        await world.SubmitAsync(earlier);
        await world.SubmitAsync(world.CreatePrintRequest(), world.OtherTerminalId);
        await world
            .Cluster.Services.GetRequiredService<Tables>()
            .WriteAsync("DELETE FROM print_member", parameters: null, Cancellation);

        Assert.Equal(memberId, Assert.Single(await handler.FindAsync(new("Ada Lovelace"), Cancellation)).Id);
        Assert.Single(await handler.FindAsync(new($"0{world.UnionNumber}"), Cancellation));
        Assert.Empty(await handler.FindAsync(new(world.UnionNumber[..^1]), Cancellation));
        var sections = await handler.ExportAsync(memberId, Cancellation);
        Assert.Equal(
            ["member", "files", "prints"],
            sections!.Where(section => section.Items.Count > 0).Select(section => section.Name)
        );
        Assert.Contains((await handler.FindTracesAsync(memberId, Cancellation)).Audit, trace =>
            trace.Subject == PrintAuditSubjects.Member(world.MemberId)
        );

        Assert.True(await handler.EraseAsync(memberId, Cancellation));

        Assert.Null(await handler.ExportAsync(memberId, Cancellation));
        Assert.Empty(await handler.FindAsync(new("Ada"), Cancellation));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.File, PrintFileState.Name));
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
        Assert.Equal(PrintState.Cancelled, (await world.Terminal.GetJobAsync(earlier.Id))!.Progress.State);
        Assert.True(await handler.EraseAsync(memberId, Cancellation));
    }

    [Fact]
    public async Task Retention_AfterThreeYears_LeavesNothingOfTheMemberOrOfAJobAtAnOfflineTerminal()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var world = await PrintWorld.CreateAsync(cluster, new GrainFaults());
        await world.PrintByPinAsync(world.TerminalId);
        await world.Terminal.QueueJobAsync(world.CreatePrintRequest());

        world.Cluster.Clock.Advance(TimeSpan.FromDays(3 * 365));

        await world.Cluster.AdvanceUntilAsync(
            async () => await GetHandler(world).ExportAsync($"{world.MemberId}", Cancellation) is null,
            TimeSpan.FromMinutes(1),
            Cancellation
        );
        Assert.Equal(0, (await world.Terminal.GetAsync()).OpenJobs);
        Assert.False(await world.Cluster.HasStoredStateAsync(world.File, PrintFileState.Name));
    }

    [Fact]
    public async Task CleanUp_MemberMergedByAnImport_DeletesThePrinterButKeepsTheFile()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var world = await PrintWorld.CreateAsync(cluster, new GrainFaults());
        var services = world.Cluster.Services;
        var printers = services.GetRequiredService<PrinterStore>();
        var id = new string('a', 64);
        await printers.AddAsync(new PersonalPrinter(id, world.MemberId, "ADA", "en", Mail: null), Cancellation);
        await services
            .GetRequiredService<Tables>()
            .WriteAsync("DELETE FROM print_member", parameters: null, Cancellation);

        await services.GetRequiredService<MemberCleanUp>().RunAsync(Cancellation);

        Assert.NotNull(await world.File.GetAsync());
        Assert.Null(await printers.FindAsync(id, Cancellation));
    }

    [Fact]
    public async Task Export_NumberThatAnotherPersonHadBefore_HasOnlyTheMembersOwnPrinter()
    {
        var world = await shared.CreateWorldAsync();
        var printers = world.Cluster.Services.GetRequiredService<PrinterStore>();
        var directory = world.Cluster.Services.GetRequiredService<MemberDirectory>();
        var surname = (await directory.ListAsync([world.MemberId], Cancellation))[0].Surname;
        var own = new PersonalPrinter(new string('a', 64), world.MemberId, surname, "en", Mail: null);
        await printers.AddAsync(own, Cancellation);
        await printers.AddAsync(own with { Id = new string('b', 64), Surname = "Babbage" }, Cancellation);

        var sections = await GetHandler(world).ExportAsync($"{world.MemberId}", Cancellation);

        var printer = Assert.Single(sections!.Single(section => section.Name == "printers").Items);
        Assert.Contains(printer, field => Equals(field.Value, surname));
    }

    [Fact]
    public async Task Withhold_AMember_LeavesTheListButCanStillBeErased()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var world = await PrintWorld.CreateAsync(cluster, new GrainFaults());
        var directory = world.Cluster.Services.GetRequiredService<MemberDirectory>();
        var handler = GetHandler(world);

        await handler.WithholdAsync($"{world.MemberId}", Cancellation);

        Assert.Empty(await directory.ListAsync([world.MemberId], Cancellation));
        Assert.True(await handler.EraseAsync($"{world.MemberId}", Cancellation));
        Assert.Null(await handler.ExportAsync($"{world.MemberId}", Cancellation));
    }

    private static MemberDataHandler GetHandler(PrintWorld world) =>
        world.Cluster.Services.GetServices<IPersonalDataHandler>().OfType<MemberDataHandler>().Single();
}
