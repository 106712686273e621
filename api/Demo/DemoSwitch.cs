namespace Actors.Api.Demo;

/// <summary>
/// Decides whether the BigBlueButton and Web Push simulators are enabled. By default, running the <c>demo</c> command
/// enables them. The settings <c>Bbb:Demo</c> and <c>Push:Demo</c> override the default.
/// </summary>
internal sealed class DemoSwitch(DataOptions data, MeetingOptions meetings, PushOptions notifications)
{
    private bool _demoHasRun;

    public bool SimulatesConferences => meetings.Demo ?? DemoHasRun();

    public bool SimulatesDevices => notifications.Demo ?? DemoHasRun();

    private bool DemoHasRun()
    {
        if (!_demoHasRun)
        {
            _demoHasRun = DemoLinks.FileExists(data);
        }

        return _demoHasRun;
    }
}
