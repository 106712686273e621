namespace Actors.Api.Demo;

/// <summary>
/// Decides whether the simulators are enabled. Unless a setting overrides it, they are enabled once the <c>demo</c>
/// command has been run on the data directory.
/// </summary>
internal sealed class DemoSwitch(DataOptions data, MeetingOptions meetings, PushOptions notifications)
{
    private bool _demoHasRun;

    public bool HasConferences => meetings.Demo ?? DemoHasRun();

    public bool HasDevices => notifications.Demo ?? DemoHasRun();

    private bool DemoHasRun()
    {
        if (!_demoHasRun)
        {
            _demoHasRun = DemoLinks.Exist(data);
        }

        return _demoHasRun;
    }
}
