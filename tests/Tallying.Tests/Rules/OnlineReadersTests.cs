namespace Actors.Tallying.Tests.Rules;

public sealed class OnlineReadersTests
{
    private const string Home = "home";
    private const string Away = "away";

    private readonly FakeTimeProvider _time = new();
    private readonly OnlineReaders _readers;
    private readonly Guid _north = Guid.NewGuid();
    private readonly Guid _south = Guid.NewGuid();
    private readonly Guid _east = Guid.NewGuid();

    public OnlineReadersTests() => _readers = new OnlineReaders(_time);

    [Fact]
    public void Report_SeveralReadersOnOneSilo_NamesTheFirstOtherReader()
    {
        Assert.Null(Report(_north, Home).LocalReader);
        Assert.Equal(_north, Report(_south, Home).LocalReader);
        Assert.Equal(_south, Report(_north, Home).LocalReader);
        Assert.Equal(_north, Report(_east, Home).LocalReader);
        Assert.False(Report(_east, Home).IsSplit);
    }

    [Fact]
    public void Report_AfterTheReceiverWasSilentForAMinute_NamesAReaderThatIsStillOnline()
    {
        Report(_north, Away);
        _time.Advance(TimeSpan.FromSeconds(40));
        Report(_south, Away);
        _time.Advance(TimeSpan.FromSeconds(40));

        Assert.Equal(_south, Assert.Single(Report(_east, Home).Readers));
    }

    [Fact]
    public void Report_AfterAllOtherReadersWereSilentForAMinute_NamesNoReader()
    {
        Report(_north, Home);
        Report(_south, Home);
        Report(_east, Away);
        _time.Advance(TimeSpan.FromSeconds(61));

        var targets = Report(_north, Home);

        Assert.Null(targets.LocalReader);
        Assert.False(targets.IsSplit);
    }

    [Fact]
    public void Report_AfterTheLastReaderLeftTheDirectorysSilo_IncludesTheDirectory()
    {
        Report(_north, Home);
        Assert.False(Report(_south, Away).IncludesDirectory);

        var targets = Report(_north, Away);

        Assert.Empty(targets.Readers);
        Assert.True(targets.IncludesDirectory);
        Assert.Equal(_south, targets.LocalReader);
    }

    [Fact]
    public void Report_AfterTheReceiverWasRemoved_NamesTheNextReader()
    {
        Report(_north, Home);
        Report(_south, Home);

        _readers.Remove(_north);

        Assert.Equal(_south, Report(_east, Home).LocalReader);
    }

    private GossipTargets Report(Guid reader, string silo) => _readers.Report(reader, silo, directorySilo: Home);
}
