namespace Actors.Api.StaffConsole;

/// <summary>Assigns each console page to a module by the folder that contains it.</summary>
internal static class ConsoleModules
{
    /// <summary>Returns the module of a page, or null for a page that is always available.</summary>
    public static ProductModule? Find(Type page) =>
        page.Namespace?.Split('.') switch
        {
            [_, _, _, "Tallying", ..] => TallyingModule.Product,
            [_, _, _, "Printing", ..] => PrintingModule.Product,
            [_, _, _, "Meetings", ..] => MeetingsModule.Product,
            [_, _, _, "Notifications", ..] => NotificationsModule.Product,
            [_, _, _, "Permits", ..] => PermitsModule.Product,
            _ => null,
        };
}
