namespace Actors.Api.StaffConsole;

/// <summary>Assigns each console page to a module by the folder that contains it.</summary>
internal static class ConsoleModules
{
    /// <summary>Returns the module of a page, or null for a page that is always available.</summary>
    public static ProductModule? Find(Type page) =>
        page.Namespace?.Split('.') switch
        {
            [_, _, _, "Tallying", ..] => ProductModule.Events,
            [_, _, _, "Printing", ..] => ProductModule.Printing,
            [_, _, _, "Meetings", ..] => ProductModule.Meetings,
            [_, _, _, "Notifications", ..] => ProductModule.Notifications,
            [_, _, _, "Permits", ..] => ProductModule.Permits,
            _ => null,
        };
}
