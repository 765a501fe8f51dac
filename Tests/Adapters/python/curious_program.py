"""Asks the machine what the standard library can ask, and prints each answer."""

import asyncio
import errno
import os  # noqa: F401
import sys

from nocturne import sandbox, serve

sandbox("early")
import early  # noqa: E402, F401

# Most of these are first imported inside `main`, as a library's late imports are.
MODULES = """
    datetime email.utils fcntl getpass grp locale mimetypes multiprocessing
    pathlib pkgutil platform pwd resource shutil socket ssl stat subprocess tempfile time uuid
    syslog threading
"""
# Each question, and its answer on the first node. `...` stands for any answer that is no error.
QUESTIONS = {
    "early.SEEN": (1893456000, 1, 1000, "/node", "node"),
    "early.HOST": "localhost",
    "os.environ.update(TZ='Europe/Berlin'), time.tzset(), time.tzname[0]": (None, None, "UTC"),
    "threading.get_native_id(), threading.current_thread().native_id": (1000, 1000),
    "ssl.RAND_bytes(4), syslog.syslog('x')": ...,
    "int(time.time()), time.tzname, time.timezone": (1799056800, ("UTC", "UTC"), 0),
    "str(datetime.datetime.now().astimezone())[:16], time.strftime('%Z %b')": ...,
    "time.mktime(time.localtime(0)), email.utils.formatdate(localtime=True)": ...,
    "time.process_time(), time.thread_time(), os.times(), resource.getrusage(0)": ...,
    "dict(os.environ)": ...,
    "{os.getuid(), os.geteuid(), os.getgid(), os.getegid(), *os.getgroups()}": {1000},
    "os.getpid(), os.getpgrp(), os.getsid(0), os.getresuid(), os.umask(0)": ...,
    "os.getppid(), os.kill(os.getpid(), 0)": (1, None),
    "os.kill(2, 0)": "ESRCH",
    "{os.getlogin(), getpass.getuser(), pwd.getpwuid(1000)[0], grp.getgrgid(1000)[0]}": {"node"},
    "{os.path.expanduser('~node'), str(pathlib.Path.home()), os.getcwd()}": {"/node"},
    "pwd.getpwall(), grp.getgrall(), os.getgrouplist('node', 1000), tempfile.gettempdir()": ...,
    "os.cpu_count(), multiprocessing.cpu_count(), os.sched_getaffinity(0)": (1, 1, {0}),
    "os.sysconf('SC_PHYS_PAGES') * os.sysconf('SC_PAGESIZE')": 8 << 30,
    "[*map(os.sysconf, os.sysconf_names)], [*map(os.confstr, os.confstr_names)]": ...,
    "[*map(resource.getrlimit, range(16))], os.getloadavg(), os.getpriority(0, 0)": ...,
    "{os.uname()[1], platform.node(), socket.gethostname(), socket.getfqdn()}": {"replica0"},
    "platform.uname(), platform.platform(), platform.libc_ver(), hex(uuid.getnode())": ...,
    "locale.setlocale(locale.LC_ALL, ''), locale.getlocale(), locale.localeconv()": ...,
    "locale.getpreferredencoding(), sys.stdout.encoding, sys.getfilesystemencoding()": ...,
    "os.isatty(1), sys.stdout.isatty(), stat.S_ISFIFO(os.fstat(2).st_mode)": (False, False, True),
    "shutil.get_terminal_size(), shutil.disk_usage('.'), shutil.which('sh')": ...,
    "mimetypes.guess_type('a.deb'), ssl.create_default_context().get_ca_certs()": ...,
    "os.stat('.')[4::4], os.stat(early.__file__)[4::4]": ((1000, 1799056800),) * 2,
    "sorted(os.listdir('/')), os.listdir(early.__path__[0])": ...,
    "open(early.__path__[0] + '/data').read(), pkgutil.get_data('early', 'data')": ("x", b"x"),
    "os.fstat(file := os.open(early.__path__[0] + '/data', 0))[6], os.read(file, 9)": (1, b"x"),
    "os.fsync(1)": "EINVAL",
    "open('/dev/urandom', 'rb').read(4), uuid.uuid1()": ...,
    "open('/dev/stderr', 'w', 1).write('a line\\n')": 7,
    "open('/proc/meminfo')": "ENOENT",
    "open(early.__path__[0] + '/log', 'w')": "EACCES",
    "os.open(early.__file__ + '.py', os.O_CREAT)": "EACCES",
    "open(early.__path__[0] + '/link')": "ENOENT",
    "open(early.__path__[0] + '/../ssl/key')": "ENOENT",
    "open('/etc/passwd')": "ENOENT",
    "socket.gethostbyname('updates.example.org')": "gaierror",
    "asyncio.open_connection('::1', 80)": "EAFNOSUPPORT",
    "asyncio.open_connection('192.0.2.1', 80)": "ENETUNREACH",
    "asyncio.open_unix_connection('/run/log')": "ENOENT",
    "socket.socket(socket.AF_UNIX).connect('/run/log')": "ENOENT",
    "subprocess.run(['id'], capture_output=True)": "ENOENT",
    "asyncio.create_subprocess_exec('id')": "ENOENT",
    "os.system('id') >> 8": 127,
    "os.fork()": "ENOSYS",
    "os.sched_getscheduler(0)": "ENOSYS",
    "fcntl.ioctl(open('clone', 'w'), 0x40049409, 0)": errno.errorcode[errno.EOPNOTSUPP],
}
if sys.version_info >= (3, 14):
    QUESTIONS |= {
        "os.reload_environ(), os.environ['HOME'], os.process_cpu_count()": (None, "/node", 1),
        "uuid.uuid6(), uuid.uuid7(), uuid.uuid8()": ...,
        "uuid.uuid7().time // 1000": 1799056800,
        "pathlib.Path(early.__path__[0], 'data').copy('data').read_text()": "x",
        "os.readinto(os.open(early.__path__[0] + '/data', 0), bytearray(9))": 1,
    }


async def main(node):
    names = {**globals(), **{each.split(".")[0]: __import__(each) for each in MODULES.split()}}
    for question, expected in QUESTIONS.items():
        try:
            if asyncio.iscoroutine(answer := eval(question, names)):
                answer = await answer
        except OSError as error:
            answer = errno.errorcode.get(error.errno, type(error).__name__)
            assert answer == expected, (question, answer)
        assert expected in (..., answer), (question, answer)
        print(question, answer)
    print("all answered")


serve(main, "probe", fault_model="crash", files=True)
