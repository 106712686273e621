namespace Actors.Deploy.Tests.Documents;

/// <summary>The container of <see cref="InstalledMachine"/>, for a test that installs Actors itself.</summary>
public sealed class BareMachine : InstalledMachine
{
    protected override Task InstallAsync() => Task.CompletedTask;
}
