namespace Actors.Bench.Rehearsal;

/// <summary>A door that serves one visitor after the other, and notes every answer.</summary>
internal abstract class Door(string name, string zone, TimeSpan pause)
{
    private readonly List<ShownAnswer> _shownAnswers = [];

    public Guid Reader { get; } = Guid.NewGuid();

    public string Name => name;

    public string Zone => zone;

    /// <summary>The answers in the order in which they were given. Read them only while the door is closed.</summary>
    public IReadOnlyList<ShownAnswer> ShownAnswers => _shownAnswers;

    public async Task ServeAsync(Festival festival, CancellationToken closing)
    {
        while (!closing.IsCancellationRequested)
        {
            _shownAnswers.Add(await ScanAsync(festival, festival.NextVisitor().Id));
            await Task.Delay(pause, TimeProvider.System, CancellationToken.None);
        }
    }

    protected abstract Task<ShownAnswer> ScanAsync(Festival festival, Guid ticket);
}
