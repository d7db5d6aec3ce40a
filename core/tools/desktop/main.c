/* SPDX-License-Identifier: Apache-2.0
 *
 * main.c - vtchain-ide: the page of `vtchain ide` in a window. It runs that
 * command as its child, and has no part of the IDE itself.
 */
#include <webkit2/webkit2.h>

#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

#define NAME "VTChain IDE"

struct ide {
    GtkWindow *window;
    WebKitWebView *view;
    GSubprocess *server;
    char *origin; /* of the page, with the slash after the port */
    int exit_code;
};

static const char *translate(const char *english, const char *chinese)
{
    return g_str_has_prefix(g_get_language_names()[0], "zh") ? chinese
                                                             : english;
}

/* ---- dialogs ------------------------------------------------------------- */

static int show_message(struct ide *ide, GtkMessageType type,
                        GtkButtonsType buttons, const char *text)
{
    GtkWidget *dialog = gtk_message_dialog_new(ide->window, GTK_DIALOG_MODAL,
                                               type, buttons, "%s", text);
    int answer;

    gtk_window_set_title(GTK_WINDOW(dialog), NAME);
    answer = gtk_dialog_run(GTK_DIALOG(dialog));
    gtk_widget_destroy(dialog);
    return answer;
}

static void fail(struct ide *ide, const char *text)
{
    g_printerr("vtchain-ide: %s\n", text);
    (void)show_message(ide, GTK_MESSAGE_ERROR, GTK_BUTTONS_CLOSE, text);
    ide->exit_code = 1;
    gtk_main_quit();
}

/* Returns NULL if the user cancels. The caller frees the path. */
static char *choose_folder(GtkWindow *parent)
{
    GtkFileChooserNative *dialog = gtk_file_chooser_native_new(
        translate("Choose a folder for your projects", "选择项目文件夹"),
        parent, GTK_FILE_CHOOSER_ACTION_SELECT_FOLDER, NULL, NULL);
    char *path =
        gtk_native_dialog_run(GTK_NATIVE_DIALOG(dialog)) == GTK_RESPONSE_ACCEPT
            ? gtk_file_chooser_get_filename(GTK_FILE_CHOOSER(dialog))
            : NULL;

    g_object_unref(dialog);
    return path;
}

/* Each folder gets a window and a server of its own. */
static void open_another(struct ide *ide)
{
    g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *folder = choose_folder(ide->window);
    char *argv[] = {self, folder, NULL};

    if (self != NULL && folder != NULL) {
        (void)g_spawn_async(NULL, argv, NULL, G_SPAWN_DEFAULT, NULL, NULL, NULL,
                            NULL);
    }
}

static void close_if_allowed(GObject *view, GAsyncResult *result, void *ide)
{
    g_autoptr(JSCValue) has_edits = webkit_web_view_evaluate_javascript_finish(
        WEBKIT_WEB_VIEW(view), result, NULL);

    if (has_edits == NULL || !jsc_value_to_boolean(has_edits) ||
        show_message(ide, GTK_MESSAGE_WARNING, GTK_BUTTONS_OK_CANCEL,
                     translate("Some files are not saved. Discard the changes?",
                               "有文件尚未保存。要放弃这些修改吗？")) ==
            GTK_RESPONSE_OK) {
        gtk_main_quit();
    }
}

/* ---- the window ---------------------------------------------------------- */

/* The window shows the IDE alone. An application's frame has no address. */
static gboolean decide_policy(struct ide *ide, WebKitPolicyDecision *decision,
                              WebKitPolicyDecisionType type)
{
    const char *uri;

    if (type != WEBKIT_POLICY_DECISION_TYPE_NAVIGATION_ACTION) {
        return FALSE;
    }
    uri = webkit_uri_request_get_uri(webkit_navigation_action_get_request(
        webkit_navigation_policy_decision_get_navigation_action(
            WEBKIT_NAVIGATION_POLICY_DECISION(decision))));
    if (g_str_has_prefix(uri, "about:") ||
        (ide->origin != NULL && g_str_has_prefix(uri, ide->origin))) {
        return FALSE;
    }
    webkit_policy_decision_ignore(decision);
    return TRUE;
}

/* Asks the page about unsaved files. webkit_web_view_try_close would close a
 * busy page without waiting for its answer. */
static gboolean try_close(struct ide *ide)
{
    webkit_web_view_evaluate_javascript(
        ide->view,
        "!dispatchEvent(new Event('beforeunload', {cancelable: true}))", -1,
        NULL, NULL, NULL, close_if_allowed, ide);
    return TRUE;
}

static void add_shortcut(GtkAccelGroup *keys, guint key, GCallback action,
                         struct ide *ide)
{
    gtk_accel_group_connect(keys, key, GDK_CONTROL_MASK, GTK_ACCEL_VISIBLE,
                            g_cclosure_new_swap(action, ide, NULL));
}

static gboolean open_by_key(struct ide *ide)
{
    open_another(ide);
    return TRUE;
}

static void show_title(struct ide *ide)
{
    const char *title = webkit_web_view_get_title(ide->view);

    gtk_window_set_title(ide->window,
                         title == NULL || title[0] == '\0' ? NAME : title);
}

static void make_window(struct ide *ide)
{
    GtkWidget *bar = gtk_header_bar_new();
    GtkWidget *open =
        gtk_button_new_with_label(translate("Open folder…", "打开文件夹…"));
    GtkAccelGroup *keys = gtk_accel_group_new();
    GtkWidget *view = webkit_web_view_new();

    ide->window = GTK_WINDOW(gtk_window_new(GTK_WINDOW_TOPLEVEL));
    ide->view = WEBKIT_WEB_VIEW(view);
    gtk_header_bar_set_show_close_button(GTK_HEADER_BAR(bar), TRUE);
    gtk_header_bar_pack_start(GTK_HEADER_BAR(bar), open);
    gtk_window_set_titlebar(ide->window, bar);
    gtk_window_set_title(ide->window, translate("Starting…", "正在启动…"));
    gtk_window_set_default_size(ide->window, 1360, 860);
    gtk_container_add(GTK_CONTAINER(ide->window), view);
    add_shortcut(keys, GDK_KEY_o, G_CALLBACK(open_by_key), ide);
    add_shortcut(keys, GDK_KEY_q, G_CALLBACK(try_close), ide);
    gtk_window_add_accel_group(ide->window, keys);
    g_object_unref(keys);
    g_signal_connect_swapped(open, "clicked", G_CALLBACK(open_another), ide);
    g_signal_connect_swapped(ide->window, "delete-event", G_CALLBACK(try_close),
                             ide);
    g_signal_connect_swapped(view, "decide-policy", G_CALLBACK(decide_policy),
                             ide);
    g_signal_connect_swapped(view, "notify::title", G_CALLBACK(show_title),
                             ide);
    gtk_widget_show_all(GTK_WIDGET(ide->window));
    gtk_widget_grab_focus(view);
}

/* ---- the server ---------------------------------------------------------- */

/* Returns the object's member, or NULL. The caller frees it. */
static char *text_of(JSCValue *object, const char *name)
{
    g_autoptr(JSCValue) value =
        object != NULL && jsc_value_is_object(object)
            ? jsc_value_object_get_property(object, name)
            : NULL;

    return value != NULL && jsc_value_is_string(value)
               ? jsc_value_to_string(value)
               : NULL;
}

static void read_address(GObject *stream, GAsyncResult *result, void *ctx)
{
    struct ide *ide = ctx;
    g_autofree char *line = g_data_input_stream_read_line_finish_utf8(
        G_DATA_INPUT_STREAM(stream), result, NULL, NULL);
    g_autoptr(JSCContext) context = jsc_context_new();
    g_autoptr(JSCValue) answer =
        jsc_value_new_from_json(context, line == NULL ? "{}" : line);
    g_autoptr(JSCValue) error =
        answer != NULL && jsc_value_is_object(answer)
            ? jsc_value_object_get_property(answer, "error")
            : NULL;
    g_autofree char *url = text_of(answer, "url");
    g_autofree char *message = text_of(error, "message");

    if (url == NULL) {
        fail(ide, message != NULL ? message
                                  : translate("`vtchain ide` did not start.",
                                              "`vtchain ide` 未能启动。"));
        return;
    }
    ide->origin = g_strndup(url, strcspn(url, "#"));
    webkit_web_view_load_uri(ide->view, url);
}

static void end_with_parent(void *unused)
{
    (void)unused;
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
}

/* The program beside this one is of the same release. */
static char *find_vtchain(void)
{
    g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *dir = g_path_get_dirname(self == NULL ? "/" : self);
    g_autofree char *path = g_build_filename(dir, "vtchain", NULL);

    return g_strdup(g_file_test(path, G_FILE_TEST_IS_EXECUTABLE) ? path
                                                                 : "vtchain");
}

static gboolean start_server(struct ide *ide, char **args, GError **error)
{
    g_autoptr(GSubprocessLauncher) launcher =
        g_subprocess_launcher_new(G_SUBPROCESS_FLAGS_STDOUT_PIPE);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_autofree char *program = find_vtchain();
    g_autoptr(GDataInputStream) output = NULL;
    g_auto(GStrv) argv = NULL;

    g_strv_builder_add_many(builder, program, "ide", "--json", NULL);
    for (; *args != NULL; args++) {
        g_strv_builder_add(builder, *args);
    }
    argv = g_strv_builder_end(builder);
    g_subprocess_launcher_set_child_setup(launcher, end_with_parent, NULL,
                                          NULL);
    ide->server = g_subprocess_launcher_spawnv(
        launcher, (const char *const *)argv, error);
    if (ide->server == NULL) {
        return FALSE;
    }
    output = g_data_input_stream_new(g_subprocess_get_stdout_pipe(ide->server));
    g_data_input_stream_read_line_async(output, G_PRIORITY_DEFAULT, NULL,
                                        read_address, ide);
    return TRUE;
}

static int run(char **args)
{
    g_autoptr(GError) error = NULL;
    struct ide ide = {0};

    make_window(&ide);
    if (!start_server(&ide, args, &error)) {
        g_printerr("vtchain-ide: %s\n", error->message);
        (void)show_message(&ide, GTK_MESSAGE_ERROR, GTK_BUTTONS_CLOSE,
                           error->message);
        return 1;
    }
    gtk_main();
    gtk_widget_destroy(GTK_WIDGET(ide.window));
    g_subprocess_send_signal(ide.server, SIGTERM);
    (void)g_subprocess_wait(ide.server, NULL, NULL);
    g_object_unref(ide.server);
    g_free(ide.origin);
    return ide.exit_code;
}

int main(int argc, char **argv)
{
    g_autofree char *folder = NULL;

    if (argc > 1 &&
        (g_str_equal(argv[1], "--help") || g_str_equal(argv[1], "-h"))) {
        (void)puts("usage: vtchain-ide [DIR] [options]\n\n"
                   "Shows the IDE in a window. Without arguments it asks for a "
                   "folder.\n`vtchain ide --help` lists the options.");
        return 0;
    }
    if (argc > 1 && g_str_equal(argv[1], "--version")) {
        g_autofree char *program = find_vtchain();

        (void)execlp(program, program, "--version", (char *)NULL);
        perror(program);
        return 1;
    }
    if (!gtk_init_check(&argc, &argv)) {
        g_printerr("vtchain-ide: there is no display; `vtchain ide` serves the "
                   "IDE to a browser\n");
        return 1;
    }
    gtk_window_set_default_icon_name("vtchain-ide");
    if (argc > 1) {
        return run(argv + 1);
    }
    folder = choose_folder(NULL);
    return folder == NULL ? 0 : run((char *[]){folder, NULL});
}
