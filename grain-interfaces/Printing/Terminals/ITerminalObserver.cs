namespace Actors.Printing;

/// <summary>Receives a terminal grain's messages on behalf of the terminal's connection.</summary>
[Alias("actors.printing.terminal-observer")]
public interface ITerminalObserver : IGrainObserver
{
    /// <summary>Delivers a message. It may be lost.</summary>
    [Alias("push"), OneWay]
    Task OnPushAsync(Push push);
}
