namespace Actors.Api.StaffConsole.Components;

/// <summary>Marks the names of icons in C# code.</summary>
public static class Icons
{
    /// <summary>
    /// Returns its argument, which must be a literal. web/build/console-icons.mjs finds these calls, so that only the
    /// icons in use are shipped.
    /// </summary>
    public static string Named(string name) => name;
}
