namespace Actors.Api.Demo;

/// <summary>Decides whether a simulator is enabled. By default, running the <c>demo</c> command enables it.</summary>
public sealed class DemoSwitch(DataOptions data)
{
    private bool _demoHasRun;

    /// <summary>Returns the simulator's own setting, or the default if that is not set.</summary>
    public bool IsEnabled(bool? setting) => setting ?? DemoHasRun();

    private bool DemoHasRun()
    {
        if (!_demoHasRun)
        {
            _demoHasRun = DemoLinks.FileExists(data);
        }

        return _demoHasRun;
    }
}
