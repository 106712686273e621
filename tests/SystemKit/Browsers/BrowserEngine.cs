namespace Actors.SystemKit;

public enum BrowserEngine
{
    Chromium,
    Firefox,

    /// <summary>The engine of Safari and of every browser on iOS.</summary>
    WebKit,
}
