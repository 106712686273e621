namespace Actors.TestKit;

/// <summary>The checkout from which the tests were built.</summary>
public static class Repository
{
    /// <summary>The root folder. Tests run in <c>artifacts/bin/&lt;project&gt;/&lt;configuration&gt;</c>.</summary>
    public static string Root { get; } = Path.GetFullPath("../../../..", AppContext.BaseDirectory);

    /// <summary>Returns the full path of a file or folder in the checkout.</summary>
    public static string PathOf(string relativePath) => Path.GetFullPath(relativePath, Root);
}
