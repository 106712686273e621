using MimeKit;
using MimeKit.Utils;

namespace Actors.Api.Printing;

/// <summary>Reads the ID by which a reply refers to an incoming email.</summary>
internal static class OriginalMessageId
{
    /// <summary>The sender chooses the ID, and it is stored with the reply.</summary>
    private const int MaxHeaderLength = 900;

    /// <summary>Returns the first ID without its brackets and comments, or null if there is no usable one.</summary>
    public static string? Find(HeaderList headers)
    {
        if (headers[HeaderId.MessageId] is not { Length: <= MaxHeaderLength } header)
        {
            return null;
        }

        var id = MimeUtils.ParseMessageId(header);
        return id is { Length: > 0 } && id.All(character => character is > ' ' and <= '~') ? id : null;
    }
}
