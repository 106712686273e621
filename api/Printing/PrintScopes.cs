namespace Actors.Api.Printing;

/// <summary>The scopes and roles of the Printing module.</summary>
internal static class PrintScopes
{
    public const string UserCreate = "print.user.create";
    public const string UserUpdate = "print.user.update";
    public const string UserDelete = "print.user.delete";
    public const string TerminalService = "print.terminal.service";
    public const string QrTaskGet = "print.qr_task.get";
    public const string FileSend = "print.file.send";
    public const string FileService = "print.file.service";

    public static ModuleAccess Access { get; } =
        new()
        {
            Scopes = [UserCreate, UserUpdate, UserDelete, TerminalService, QrTaskGet, FileSend, FileService],
            Roles =
            [
                new(
                    "printing",
                    Translatable("Looks after printing"),
                    FileService,
                    TerminalService,
                    UserCreate,
                    UserUpdate,
                    UserDelete
                ),
            ],
        };
}
